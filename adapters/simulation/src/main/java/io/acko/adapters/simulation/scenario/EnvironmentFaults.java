package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.engine.decision.FaultPoint;
import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.MutatingAdmission;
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
 *
 * <p>The {@code FaultScheduler} records the random values that pass through it, so that a failing
 * run can be replayed and simplified.
 */
final class EnvironmentFaults {
  /** The probability that a run enables a given fault type. */
  private static final double SHARE = 0.3;

  /**
   * Each fault type draws its mean interval, in seconds, between this value and {@link #RAREST}. A
   * short run reduces the interval in proportion to its length.
   */
  private static final double MOST_FREQUENT = 15;

  private static final double RAREST = 240;
  private static final List<ObjectKind> KINDS = ObjectKind.watched();
  private static final Duration LEASE = Duration.ofSeconds(15);
  private static final Duration RENEW_DEADLINE = Duration.ofSeconds(10);

  private final SimulationEnvironment env;
  private final SimulationEngine engine;
  private final CallFaults answers = new CallFaults();
  private final NodeFaults hosts;
  private final long pace;
  private boolean over;

  /**
   * The fault types. Their names seed random streams, so renaming one changes the run of a seed.
   */
  enum FaultType {
    WATCH_DROPPED,
    WATCH_REPEATS,
    WATCH_COALESCES,
    WATCH_OF_ONE_KIND_LATE,
    /** A watch reconnects to an API server that has outdated data. */
    SERVER_BEHIND,
    ANSWER_504,
    CONNECTION_RESET,
    FORBIDDEN_WINDOW,
    CALLS_SLOW,
    OPERATOR_PAUSED,
    /**
     * The operator freezes until a new leader has taken over, and then sends its pending writes.
     */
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
    /** Writes of the AerospikeCluster fail, because the API server does not serve its CRD. */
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
   *
   * @param pace multiplies the fault frequency
   */
  EnvironmentFaults(SimulationEnvironment env, long pace) {
    this.env = env;
    this.pace = pace;
    this.hosts = new NodeFaults(env);
    this.engine = env.engine();
    env.kubernetes().api().add(answers);
  }

  /** Enables a random subset of the given fault types. */
  void begin(Collection<FaultType> families) {
    families.forEach(this::begin);
  }

  /**
   * Installs mutating webhooks in about one of four runs. They stay after the faults have ended.
   */
  static void installMutatingAdmission(SimulationEnvironment env) {
    RandomStream random = env.engine().seed().stream("mutating-admission");
    double share = random.happens(0.25) ? 0.4 : 0;
    for (MutatingAdmission mutation : MutatingAdmission.values()) {
      if (env.faultScheduler().flag("pod admission", mutation.name(), random.happens(share))) {
        mutation.installForPods(env.kubernetes().store());
      }
      if (env.faultScheduler()
          .flag("StatefulSet admission", mutation.name(), random.happens(share))) {
        mutation.installForStatefulSets(env.kubernetes().store());
        // The webhook can change a CPU request only if the spec sets one.
        env.user().spec().cpuRequest("500m");
      }
    }
  }

  /** Stops all faults and corrects the clock. */
  void end() {
    over = true;
    answers.end();
    WatchHub watches = env.kubernetes().watches();
    watches.setServerLag(Duration.ZERO);
    watches.repeat(0);
    watches.coalesce(false);
    resolveNoNames(Duration.ZERO);
    env.operator().slowDownBy(() -> Duration.ZERO);
    if (env.operator().clock().changeCount() > 0) {
      env.operator().clock().set(Duration.ZERO);
    }
  }

  /** Whether all injected faults have taken full effect. */
  boolean haveTakenEffect() {
    return hosts.haveTakenEffect();
  }

  private void begin(FaultType family) {
    RandomStream random = engine.seed().stream("world-" + family.name().toLowerCase(Locale.ROOT));
    boolean there = env.faultScheduler().flag("environment", family.name(), random.happens(SHARE));
    double seconds = random.logUniform(MOST_FREQUENT, RAREST);
    if (there) {
      FaultPoint exposure = env.faultScheduler().faultPoint(family.name());
      recur(family, exposure, random, Duration.ofSeconds((long) (2 * seconds)).dividedBy(pace));
    }
  }

  private void recur(FaultType family, FaultPoint exposure, RandomStream random, Duration longest) {
    engine.after(
        random.between(Duration.ofSeconds(1), longest),
        () -> {
          if (!over) {
            Seed own = new Seed(random.next());
            if (exposure.fires(/* enabled= */ true, () -> true)) {
              engine.addTrace("fault", family.name(), "");
              inject(family, own.stream("occurrence"));
            }
            recur(family, exposure, random, longest);
          }
        });
  }

  private void inject(FaultType family, RandomStream random) {
    WatchHub watches = env.kubernetes().watches();
    SimulatedOperator operator = env.operator();
    Duration span = random.between(Duration.ofMillis(100), Duration.ofSeconds(40));
    switch (family) {
      case WATCH_DROPPED -> watches.drop(anyKind(random), span);
      case WATCH_REPEATS -> {
        watches.repeat(random.nextInt(20));
        watches.drop(anyKind(random), Duration.ofMillis(50));
      }
      case WATCH_COALESCES -> watches.coalesce(random.happens(0.5));
      case WATCH_OF_ONE_KIND_LATE -> watches.delayUpTo(anyKind(random), span.dividedBy(4));
      case SERVER_BEHIND -> reconnectBehind(anyKind(random), span);
      case ANSWER_504 -> answers.gatewayTimeouts(random.nextInt(4));
      case CONNECTION_RESET -> answers.resets(random.nextInt(4), random.happens(0.5));
      case FORBIDDEN_WINDOW -> engine.after(span, answers.forbid());
      case CALLS_SLOW -> operator.slowDownBy(() -> heavyTailed(random));
      case OPERATOR_PAUSED -> operator.pause(span.dividedBy(4));
      case OPERATOR_OVERTAKEN -> operator.replaceLeaderAfter(LEASE, LEASE.plus(span));
      case CLOCK_SKEWED -> operator.clock().set(span.minusSeconds(20));
      case CLOCK_JUMPS -> operator.clock().set(jump(random));
      case CLOCK_STOPS -> {
        operator.clock().stop();
        engine.after(span, () -> operator.clock().set(Duration.ZERO));
      }
      case HOST_LOST -> anyPod(random).forEach(hosts::failNode);
      case HOST_DRAINED -> anyPod(random).forEach(hosts::drain);
      case HOSTS_FULL -> hosts.limitCapacity(NodeCapacity.FULL, span);
      case HOSTS_TAINTED -> hosts.limitCapacity(NodeCapacity.tainted("maintenance"), span);
      case VOLUMES_SLOW -> hosts.delayVolumes(span);
      case QUOTA_EXHAUSTED -> hosts.exhaustQuota(anyKind(random), span);
      case SERVER_CLOCK_SKEWED -> anyPod(random).forEach(pod -> hosts.skew(pod, span));
      case READS_FAIL -> engine.after(span, answers.failReads());
      case OPERATOR_CUT_OFF -> cutOperatorOff(span);
      case OPERATOR_UPGRADED -> operator.upgrade();
      case SERVER_CUT_OFF -> anyPod(random).forEach(pod -> hosts.cutOff(pod, span));
      case POD_DELETED_BY_FORCE -> anyPod(random).forEach(pod -> hosts.deleteByForce(pod, span));
      case WEBHOOK_DOWN ->
          engine.after(span, answers.reject(anyKind(random), ApiFault.webhookDown()));
      case DEFINITION_UNSERVED ->
          engine.after(span, answers.reject(Kinds.CLUSTER, ApiFault.crdNotServed()));
      case NAMES_UNRESOLVED -> resolveNoNames(span.multipliedBy(4));
    }
  }

  private void reconnectBehind(String kind, Duration span) {
    WatchHub watches = env.kubernetes().watches();
    watches.setServerLag(span);
    watches.drop(kind, Duration.ofMillis(50));
    engine.after(span, () -> watches.setServerLag(Duration.ZERO));
  }

  /** Disconnects the operator from the API server. It exits if it cannot renew its lease. */
  private void cutOperatorOff(Duration span) {
    KINDS.forEach(kind -> env.kubernetes().watches().drop(kind.kind(), span));
    engine.after(span, answers.cutOff());
    if (span.compareTo(RENEW_DEADLINE) > 0) {
      engine.after(RENEW_DEADLINE, env.operator()::crash);
    }
  }

  /** Draws the delay of a call: usually milliseconds, and rarely up to ten seconds. */
  private Duration heavyTailed(RandomStream random) {
    return over
        ? Duration.ZERO
        : Duration.ofMillis((long) (10 / Math.max(0.001, Math.pow(random.nextDouble(), 1.5))));
  }

  private static Duration jump(RandomStream random) {
    List<Duration> jumps = List.of(Duration.ofHours(1), Duration.ofDays(1));
    Duration far = jumps.get(random.nextInt(jumps.size()));
    return random.happens(0.5) ? far : far.negated();
  }

  private static String anyKind(RandomStream random) {
    return KINDS.get(random.nextInt(KINDS.size())).kind();
  }

  private List<StoredObject> anyPod(RandomStream random) {
    List<StoredObject> pods = env.user().pods();
    int which = random.nextInt(Math.max(1, pods.size()));
    return pods.isEmpty() ? List.of() : List.of(pods.get(which));
  }

  private void resolveNoNames(Duration span) {
    env.aerospike().mesh().resolveNoNames(engine.now().plus(span).toEpochMilli());
  }
}
