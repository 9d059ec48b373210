package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.decision.ChoiceScript;
import io.acko.adapters.simulation.operator.CrashPlan;
import io.acko.adapters.simulation.operator.InjectedBug;
import java.util.Locale;
import java.util.Optional;

/**
 * The parameters of one simulation run.
 *
 * @param choices scripted choices; if empty, they follow from the seed
 * @param crashes when the operator crashes; if empty, this follows from the seed
 * @param lostResponse the number of a write that takes effect but times out; 0 for none
 * @param injectedBug a bug injected into the operator
 * @param servers the timing of the simulated Aerospike nodes
 * @param setupHook a hook that runs after setup
 */
public record Scenario(
    long seed,
    Profile profile,
    Optional<ChoiceScript> choices,
    Optional<CrashPlan> crashes,
    long lostResponse,
    InjectedBug injectedBug,
    MeshSettings servers,
    SetupHook setupHook) {

  private Scenario(long seed, Profile profile, Optional<CrashPlan> crashes) {
    this(
        seed,
        profile,
        Optional.empty(),
        crashes,
        0,
        InjectedBug.NONE,
        MeshSettings.fast(),
        SetupHook.NONE);
  }

  /** Returns a {@link Profile#SWARM} scenario. */
  public static Scenario of(long seed) {
    return new Scenario(seed, Profile.SWARM, Optional.empty());
  }

  public static Scenario shortSwarm(long seed) {
    return new Scenario(seed, Profile.SHORT, Optional.empty());
  }

  public static Scenario durability(long seed) {
    return new Scenario(seed, Profile.DURABILITY, Optional.empty())
        .withSlowMigrationsIf(seed % 3 == 0);
  }

  public static Scenario chaos(long seed) {
    return new Scenario(seed, Profile.CHAOS, Optional.empty()).withSlowMigrationsIf(seed % 3 == 0);
  }

  public static Scenario deletes(long seed) {
    return new Scenario(seed, Profile.DELETES, Optional.empty())
        .withSlowMigrationsIf(seed % 3 == 0);
  }

  /** Migrations are slow in most seeds, so that a pod waits and is filled for a while. */
  public static Scenario busy(long seed) {
    return new Scenario(seed, Profile.BUSY, Optional.of(CrashPlan.NEVER))
        .withSlowMigrationsIf(seed % 3 != 0);
  }

  public static Scenario specFuzz(long seed) {
    return new Scenario(seed, Profile.SPEC_FUZZ, Optional.empty());
  }

  public static Scenario basic() {
    return basic(1);
  }

  public static Scenario basic(long seed) {
    return new Scenario(seed, Profile.BASIC, Optional.of(CrashPlan.NEVER));
  }

  /**
   * Returns a fault-free scenario with one change. Tests add an operator crash to it with {@link
   * #withCrash}.
   */
  public static Scenario change(long seed, Profile one) {
    return new Scenario(seed, one, Optional.of(CrashPlan.NEVER))
        .withSlowMigrationsIf(one == Profile.ROLL || one == Profile.SHRINK);
  }

  /** Slows migrations down, to expose an operator that does not wait for them. */
  private Scenario withSlowMigrationsIf(boolean slow) {
    return slow ? withServers(MeshSettings.loaded()) : this;
  }

  /** Returns the default scenario of a profile. */
  public static Scenario of(Profile profile, long seed) {
    return switch (profile) {
      case BASIC -> basic(seed);
      case SWARM -> of(seed);
      case SHORT -> shortSwarm(seed);
      case DURABILITY -> durability(seed);
      case CHAOS -> chaos(seed);
      case DELETES -> deletes(seed);
      case BUSY -> busy(seed);
      case SPEC_FUZZ -> specFuzz(seed);
      case ROUTINE ->
          new Scenario(seed, profile, Optional.of(CrashPlan.NEVER))
              .withServers(RoutineWorkload.servers(new Seed(seed)));
      case REVERTS, MISTAKES, POLICIES, BACKUPS ->
          new Scenario(seed, profile, Optional.of(CrashPlan.NEVER));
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

  /** Returns this scenario with scripted choices. */
  public Scenario withChoices(ChoiceScript list) {
    return new Scenario(
        seed, profile, Optional.of(list), crashes, lostResponse, injectedBug, servers, setupHook);
  }

  public Scenario withCrash(CrashPlan plan) {
    return new Scenario(
        seed, profile, choices, Optional.of(plan), lostResponse, injectedBug, servers, setupHook);
  }

  public Scenario withLostResponse(long write) {
    return new Scenario(seed, profile, choices, crashes, write, injectedBug, servers, setupHook);
  }

  public Scenario withServers(MeshSettings kind) {
    return new Scenario(
        seed, profile, choices, crashes, lostResponse, injectedBug, kind, setupHook);
  }

  public Scenario with(InjectedBug injected) {
    return new Scenario(
        seed, profile, choices, crashes, lostResponse, injected, servers, setupHook);
  }

  public Scenario with(SetupHook hook) {
    return new Scenario(seed, profile, choices, crashes, lostResponse, injectedBug, servers, hook);
  }

  /**
   * Returns whether the servers wait silently, as version 8.2 does. Half of the seeds choose that.
   */
  boolean hasSilentServers() {
    return new Seed(seed).stream("server-version").happens(0.5);
  }

  /** Returns whether only the user acts, and nothing fails. */
  boolean isFaultFree() {
    boolean injectsFaults =
        switch (profile) {
          case SWARM,
              SHORT,
              CHAOS,
              SPEC_FUZZ,
              DURABILITY,
              REVERTS,
              MISTAKES,
              POLICIES,
              DELETES,
              BUSY,
              BACKUPS ->
              true;
          default -> false;
        };
    // A setup hook counts as a fault, except in ROUTINE, because tests use the hook to inject
    // faults into a scenario with a single change.
    boolean mayBeHooked = profile != Profile.ROUTINE && !setupHook.equals(SetupHook.NONE);
    return !injectsFaults
        && !mayBeHooked
        && lostResponse == 0
        && crashes.equals(Optional.of(CrashPlan.NEVER));
  }

  /** The workload and faults of a run. */
  public enum Profile {
    /** A fixed sequence of changes without faults. */
    BASIC,
    /** Random user actions and a random subset of all fault types. */
    SWARM,
    /** A one-minute version of {@link #SWARM}. */
    SHORT,
    /** Like {@link #SWARM}, but migrations are slow if the seed is divisible by three. */
    CHAOS,
    /** Random valid and invalid spec changes that bypass the webhook. */
    SPEC_FUZZ,
    /** Many spec changes, and few failures of Aerospike nodes. */
    DURABILITY,
    /** Edits that cannot complete on the available Kubernetes nodes and are reverted. */
    REVERTS,
    /** A mistake in any field, which is reverted or corrected. */
    MISTAKES,
    /** A policy, quota or webhook may block a valid change, and is later removed. */
    POLICIES,

    /**
     * Pods on PVCs restart with emptied storage (a refill) while faults occur. The client writes,
     * deletes and truncates records.
     */
    DELETES,
    /** One pod stops at a time, beside stalls and short network faults. Deletes must last. */
    BUSY,
    /**
     * Scheduled backups and restores, while servers crash, records are lost or the backup store
     * fails.
     */
    BACKUPS,
    /** Ordinary changes without faults, on a cluster that is as full and slow as in production. */
    ROUTINE,
    /** An image change. This and the following profiles make one change, without faults. */
    ROLL,
    ROLL_WITH_PVCS,
    GROW,
    SHRINK,
    /** Adds a second rack without changing the size. */
    RACK_ADDITION,
    /** Removes one of two racks without changing the size. */
    RACK_REMOVAL,
    REPLICATION_FACTOR_CHANGE,
    DYNAMIC_CONFIG_CHANGE,
    /** Restarts all pods with an operation. */
    RESTART_ON_DEMAND,
    INVALID_SPEC_REVERTED,
    /** Changes the image while paused, then unpauses. */
    PAUSED_CHANGE,
    /** Hibernates and resumes a cluster with PVCs. */
    HIBERNATION;

    /** Returns the name used on the command line. */
    public String text() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The inverse of {@link #text}. */
    public static Profile parse(String text) {
      return valueOf(text.toUpperCase(Locale.ROOT).replace('-', '_'));
    }
  }

  /** A test hook that customizes the environment before the run starts. */
  public interface SetupHook {
    SetupHook NONE = _ -> {};

    void apply(SimulationEnvironment env);
  }
}
