package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.decision.ChoiceScript;
import io.acko.adapters.simulation.operator.CrashPlan;
import io.acko.adapters.simulation.operator.InjectedBug;
import io.acko.adapters.simulation.operator.OperatorWiring;
import java.util.Locale;
import java.util.Optional;

/**
 * One run to be made.
 *
 * @param seed what it follows from
 * @param profile how much goes wrong
 * @param decisions what happens of all that is left to chance; absent lets the seed decide
 * @param crashes when the operator dies; absent lets the seed decide
 * @param unheard the write that is applied and answered by a timeout; 0 for none
 * @param sabotage a fault planted into the operator
 * @param servers what kind of servers there are
 * @param disturbance something odd to be done to the finished set-up
 * @param wiring how the operator is connected to the simulated adapters
 */
public record Scenario(
    long seed,
    Profile profile,
    Optional<ChoiceScript> decisions,
    Optional<CrashPlan> crashes,
    long unheard,
    InjectedBug sabotage,
    MeshSettings servers,
    Disturbance disturbance,
    OperatorWiring wiring) {

  private Scenario(long seed, Profile profile, Optional<CrashPlan> crashes) {
    this(
        seed,
        profile,
        Optional.empty(),
        crashes,
        0,
        InjectedBug.NONE,
        MeshSettings.fast(),
        Disturbance.NONE,
        OperatorWiring.DIRECT);
  }

  /** Everything by chance, as most runs are. */
  public static Scenario of(long seed) {
    return new Scenario(seed, Profile.SWARM, Optional.empty());
  }

  /** The same within a minute. */
  public static Scenario brief(long seed) {
    return new Scenario(seed, Profile.SHORT, Optional.empty());
  }

  /** A cluster in use, of which nothing may be lost. */
  public static Scenario promise(long seed) {
    return new Scenario(seed, Profile.DURABILITY, Optional.empty()).ladenIf(seed % 3 == 0);
  }

  /** Everything by chance while clients write: records are lost, and never by the operator. */
  public static Scenario chaos(long seed) {
    return new Scenario(seed, Profile.CHAOS, Optional.empty()).ladenIf(seed % 3 == 0);
  }

  /** A user who writes whatever the definitions allow, and more. */
  public static Scenario driver(long seed) {
    return new Scenario(seed, Profile.SPEC_FUZZ, Optional.empty());
  }

  /** One fixed course of events in which nothing goes wrong, for crashes to be planned into. */
  public static Scenario basic() {
    return basic(1);
  }

  /** The fixed course with other delays. */
  public static Scenario basic(long seed) {
    return new Scenario(seed, Profile.BASIC, Optional.of(CrashPlan.NEVER));
  }

  /** One change of a cluster in use in which nothing goes wrong, for crashes to be planned into. */
  public static Scenario change(long seed, Profile one) {
    return new Scenario(seed, one, Optional.of(CrashPlan.NEVER))
        .ladenIf(one == Profile.ROLL || one == Profile.SHRINK);
  }

  /** Where few records move in no time, it would not show who does not wait for them. */
  private Scenario ladenIf(boolean laden) {
    return laden ? withServers(MeshSettings.laden()) : this;
  }

  /** The usual scenario of a profile. */
  public static Scenario of(Profile profile, long seed) {
    return switch (profile) {
      case BASIC -> basic(seed);
      case SWARM -> of(seed);
      case SHORT -> brief(seed);
      case DURABILITY -> promise(seed);
      case CHAOS -> chaos(seed);
      case SPEC_FUZZ -> driver(seed);
      case ROLL,
          ROLL_WITH_PVCS,
          GROW,
          SHRINK,
          RACK_ADDITION,
          RACK_REMOVAL,
          REPLICATION_FACTOR_CHANGE,
          DYNAMIC_CONFIG_CHANGE,
          RESTART_ON_DEMAND,
          INVALID_SPEC_REVERTED,
          PAUSED_CHANGE,
          HIBERNATION ->
          change(seed, profile);
    };
  }

  /** The same, but with this list for chance. */
  public Scenario deciding(ChoiceScript list) {
    return new Scenario(
        seed, profile, Optional.of(list), crashes, unheard, sabotage, servers, disturbance, wiring);
  }

  public Scenario withCrash(CrashPlan plan) {
    return new Scenario(
        seed,
        profile,
        decisions,
        Optional.of(plan),
        unheard,
        sabotage,
        servers,
        disturbance,
        wiring);
  }

  public Scenario withUnheard(long write) {
    return new Scenario(
        seed, profile, decisions, crashes, write, sabotage, servers, disturbance, wiring);
  }

  public Scenario withServers(MeshSettings kind) {
    return new Scenario(
        seed, profile, decisions, crashes, unheard, sabotage, kind, disturbance, wiring);
  }

  public Scenario with(InjectedBug planted) {
    return new Scenario(
        seed, profile, decisions, crashes, unheard, planted, servers, disturbance, wiring);
  }

  public Scenario with(Disturbance odd) {
    return new Scenario(seed, profile, decisions, crashes, unheard, sabotage, servers, odd, wiring);
  }

  public Scenario wiredBy(OperatorWiring other) {
    return new Scenario(
        seed, profile, decisions, crashes, unheard, sabotage, servers, disturbance, other);
  }

  /** How much goes wrong. */
  public enum Profile {
    /** Creation, growth, restarts, a shrink, a broken spec, the mended one, a force. */
    BASIC,
    /** Acts and faults by chance. */
    SWARM,
    /** The same within a minute, so that many can be played. */
    SHORT,
    /** The same under a load, so that several nodes fail at once. */
    CHAOS,
    /** Every field by chance, and much that is wrong, past the webhook. */
    SPEC_FUZZ,
    /** Changes of all kinds under a load, and one node at a time that fails. */
    DURABILITY,
    /** Another image for every pod of a cluster in use, and nothing goes wrong; as below. */
    ROLL,
    /** The same with a claim for each pod. */
    ROLL_WITH_PVCS,
    /** One pod more. */
    GROW,
    /** One pod less. */
    SHRINK,
    /** A second rack, and as many pods. */
    RACK_ADDITION,
    /** One of two racks less, and as many pods. */
    RACK_REMOVAL,
    /** One more copy of every record. */
    REPLICATION_FACTOR_CHANGE,
    /** A setting that servers take while they run. */
    DYNAMIC_CONFIG_CHANGE,
    /** Every pod restarted by an operation. */
    RESTART_ON_DEMAND,
    /** A configuration that cannot be had, and the good one again. */
    INVALID_SPEC_REVERTED,
    /** Another image wanted while the cluster is paused, and then no pause any more. */
    PAUSED_CHANGE,
    /** No pod wanted for a while, with a claim for each, and then all of them again. */
    HIBERNATION;

    /** As it is written on a command line. */
    public String text() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
}

/** The inverse of {@link #text}. */
public static Profile parse(String text) {
return valueOf(text.toUpperCase(Locale.ROOT).replace('-', '_'));
    }
  }

  /** Something a test does to a run that no scenario does. */
  public interface Disturbance {
    /** Nothing. */
    Disturbance NONE = _ -> {};

    void disturb(SimulationEnvironment stage);
  }
}
