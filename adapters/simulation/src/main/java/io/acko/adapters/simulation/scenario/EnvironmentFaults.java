package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.World;
import io.acko.adapters.simulation.engine.decision.FaultPoint;
import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.NodeCapacity;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WatchHub;
import io.acko.adapters.simulation.operator.SimulatedOperator;
import io.acko.domain.spec.ObjectKind;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/**
 * Injects random faults into watches, the operator's process, clock and network, and Kubernetes
 * nodes. Each fault type and each occurrence has its own random stream.
 */
final class EnvironmentFaults {
  private static final double SHARE = 0.3;
  private static final double OFTENEST = 15;
  private static final double RAREST = 240;
  private static final List<ObjectKind> KINDS = ObjectKind.followed();
  private static final Duration LEASE = Duration.ofSeconds(15);
  private static final Duration RENEW_DEADLINE = Duration.ofSeconds(10);

  private final SimulationEnvironment stage;
  private final World world;
  private final CallFaults answers = new CallFaults();
  private final NodeFaults hosts;
  private final long pace;
  private boolean over;

  /**
   * The fault types. Their names seed random streams, so renaming one changes known seeds.
   */
  enum Family {
    WATCH_DROPPED,
    WATCH_REPEATS,
    WATCH_COALESCES,
    WATCH_OF_ONE_KIND_LATE,
    SERVER_BEHIND,
    ANSWER_504,
    CONNECTION_RESET,
    FORBIDDEN_WINDOW,
    CALLS_SLOW,
    OPERATOR_PAUSED,
    OPERATOR_OVERTAKEN,
    CLOCK_SKEWED,
    CLOCK_JUMPS,
    CLOCK_STOPS,
    HOST_LOST,
    HOST_DRAINED,
    NAMES_UNRESOLVED,
    HOSTS_FULL,
    SERVER_CUT_OFF,
    POD_DELETED_BY_FORCE,
    WEBHOOK_DOWN,
    DEFINITION_UNSERVED,
    HOSTS_TAINTED,
    VOLUMES_SLOW,
    QUOTA_EXHAUSTED,
    SERVER_CLOCK_SKEWED,
    READS_FAIL,
    OPERATOR_CUT_OFF,
    OPERATOR_UPGRADED
  }

  /**
   * Creates the injector.
   * @param pace multiplies the fault frequency
   */
  EnvironmentFaults(SimulationEnvironment stage, long pace) {
    this.stage = stage;
    this.pace = pace;
    this.hosts = new NodeFaults(stage);
    this.world = stage.world();
    stage.kubernetes().front().add(answers);
  }

  /**
   * Enables a random subset of the given fault types.
   */
  void begin(Collection<Family> families) {
    families.forEach(this::begin);
  }

  /**
   * Stops all faults and corrects the clock.
   */
  void end() {
    over = true;
    answers.end();
    WatchHub watches = stage.kubernetes().watches();
    watches.connectToOneBehind(Duration.ZERO);
    watches.repeat(0);
    watches.coalesce(false);
    resolveNoNames(Duration.ZERO);
    stage.operator().slowDownBy(() -> Duration.ZERO);
    if (stage.operator().clock().settings() > 0) {
      stage.operator().clock().set(Duration.ZERO);
    }
  }

  /**
   * Whether all injected faults have taken full effect.
   */
  boolean haveShown() {
    return hosts.haveShown();
  }

  private void begin(Family family) {
    RandomStream chance = world.seed().stream("world-" + family.name().toLowerCase(Locale.ROOT));
    boolean there = stage.decider().flag("environment", family.name(), chance.happens(SHARE));
    double seconds = chance.logarithmic(OFTENEST, RAREST);
    if (there) {
      FaultPoint exposure = stage.decider().exposure(family.name());
      recur(family, exposure, chance, Duration.ofSeconds((long) (2 * seconds)).dividedBy(pace));
    }
  }

  private void recur(Family family, FaultPoint exposure, RandomStream chance, Duration longest) {
    world.after(
        chance.between(Duration.ofSeconds(1), longest),
        () -> {
          if (!over) {
            Seed own = new Seed(chance.next());
            if (exposure.strikes(true, () -> true)) {
              world.note("fault", family.name(), "");
              strike(family, own.stream("strike"));
            }
            recur(family, exposure, chance, longest);
          }
        });
  }

  private void strike(Family family, RandomStream chance) {
    WatchHub watches = stage.kubernetes().watches();
    SimulatedOperator operator = stage.operator();
    Duration span = chance.between(Duration.ofMillis(100), Duration.ofSeconds(40));
    switch (family) {
      case WATCH_DROPPED -> watches.drop(anyKind(chance), span);
      case WATCH_REPEATS -> {
        watches.repeat(chance.below(20));
        watches.drop(anyKind(chance), Duration.ofMillis(50));
      }
      case WATCH_COALESCES -> watches.coalesce(chance.happens(0.5));
      case WATCH_OF_ONE_KIND_LATE -> watches.delayUpTo(anyKind(chance), span.dividedBy(4));
      case SERVER_BEHIND -> reconnectBehind(anyKind(chance), span);
      case ANSWER_504 -> answers.gatewayTimeouts(chance.below(4));
      case CONNECTION_RESET -> answers.resets(chance.below(4), chance.happens(0.5));
      case FORBIDDEN_WINDOW -> world.after(span, answers.forbid());
      case CALLS_SLOW -> operator.slowDownBy(() -> heavyTailed(chance));
      case OPERATOR_PAUSED -> operator.pause(span.dividedBy(4));
      case OPERATOR_OVERTAKEN -> operator.overtakeAfter(LEASE, LEASE.plus(span));
      case CLOCK_SKEWED -> operator.clock().set(span.minusSeconds(20));
      case CLOCK_JUMPS -> operator.clock().set(jump(chance));
      case CLOCK_STOPS -> {
        operator.clock().stop();
        world.after(span, () -> operator.clock().set(Duration.ZERO));
      }
      case HOST_LOST -> anyPod(chance).forEach(hosts::lose);
      case HOST_DRAINED -> anyPod(chance).forEach(hosts::drain);
      case HOSTS_FULL -> hosts.leaveRoom(NodeCapacity.FULL, span);
      case HOSTS_TAINTED -> hosts.leaveRoom(NodeCapacity.tainted("maintenance"), span);
      case VOLUMES_SLOW -> hosts.delayVolumes(span);
      case QUOTA_EXHAUSTED -> hosts.exhaustQuota(anyKind(chance), span);
      case SERVER_CLOCK_SKEWED -> anyPod(chance).forEach(pod -> hosts.skew(pod, span));
      case READS_FAIL -> world.after(span, answers.failReads());
      case OPERATOR_CUT_OFF -> cutOperatorOff(span);
      case OPERATOR_UPGRADED -> operator.upgrade();
      case SERVER_CUT_OFF -> anyPod(chance).forEach(pod -> hosts.cutOff(pod, span));
      case POD_DELETED_BY_FORCE -> anyPod(chance).forEach(pod -> hosts.deleteByForce(pod, span));
      case WEBHOOK_DOWN ->
          world.after(span, answers.refuse(anyKind(chance), ApiFault.webhookDown()));
      case DEFINITION_UNSERVED ->
          world.after(span, answers.refuse(Kinds.CLUSTER, ApiFault.undefined()));
      case NAMES_UNRESOLVED -> resolveNoNames(span.multipliedBy(4));
    }
  }

  private void reconnectBehind(String kind, Duration span) {
    WatchHub watches = stage.kubernetes().watches();
    watches.connectToOneBehind(span);
    watches.drop(kind, Duration.ofMillis(50));
    world.after(span, () -> watches.connectToOneBehind(Duration.ZERO));
  }

  /**
   * Disconnects the operator from the API server. It exits if it cannot renew its lease.
   */
  private void cutOperatorOff(Duration span) {
    KINDS.forEach(kind -> stage.kubernetes().watches().drop(kind.kind(), span));
    world.after(span, answers.cutOff());
    if (span.compareTo(RENEW_DEADLINE) > 0) {
      world.after(RENEW_DEADLINE, stage.operator()::crash);
    }
  }

  /**
   * Usually milliseconds, occasionally ten seconds.
   */
  private Duration heavyTailed(RandomStream chance) {
    return over
        ? Duration.ZERO
        : Duration.ofMillis((long) (10 / Math.max(0.001, Math.pow(chance.share(), 1.5))));
  }

  private static Duration jump(RandomStream chance) {
    List<Duration> jumps = List.of(Duration.ofHours(1), Duration.ofDays(1));
    Duration far = jumps.get(chance.below(jumps.size()));
    return chance.happens(0.5) ? far : far.negated();
  }

  private static String anyKind(RandomStream chance) {
    return KINDS.get(chance.below(KINDS.size())).kind();
  }

  private List<StoredObject> anyPod(RandomStream chance) {
    List<StoredObject> pods = stage.user().pods();
    int which = chance.below(Math.max(1, pods.size()));
    return pods.isEmpty() ? List.of() : List.of(pods.get(which));
  }

  private void resolveNoNames(Duration span) {
    stage.fabric().mesh().resolveNoNames(world.now().plus(span).toEpochMilli());
  }
}
