package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.EvictionApi;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Ordinary changes, one after the other, to a cluster in which nothing fails. */
final class RoutineWorkload {
  private static final int CHANGES = 2;
  private static final Duration TIMEOUT = Duration.ofHours(24);
  private static final Duration PAUSE = Duration.ofSeconds(40);

  /** Longer than the time after which another wait would be overdue. */
  private static final Duration CANARY_REVIEW = Duration.ofMinutes(35);

  private static final Pattern APPROVAL = Pattern.compile("(acko.io/approve-canary)=(\\w+)");

  private enum Change {
    UPGRADE,
    CANARY,
    SCALE_UP,
    SCALE_DOWN,
    DRAIN
  }

  private final SimulationEnvironment env;
  private final OracleSet oracles;
  private final RandomStream random;
  private final SpecBuilder spec;

  private RoutineWorkload(SimulationEnvironment env, OracleSet oracles) {
    this.env = env;
    this.oracles = oracles;
    this.random = env.engine().seed().stream("routine");
    this.spec = env.user().spec();
  }

  /** Draws the speed of the servers. Few are slow, because a run costs by its virtual time. */
  static MeshSettings servers(Seed seed) {
    RandomStream speed = seed.stream("speed");
    Duration longest = speed.happens(0.1) ? Duration.ofHours(1) : Duration.ofMinutes(1);
    return MeshSettings.migratingIn(speed.between(Duration.ofSeconds(2), longest));
  }

  static void run(SimulationEnvironment env, HistoryLoad load, OracleSet oracles) {
    new RoutineWorkload(env, oracles).run(load);
  }

  private void run(HistoryLoad load) {
    spec.size(env.faultScheduler().number("cluster", "size", 2 + random.nextInt(3), 3))
        .pvcs(flag("pvcs", 0.6))
        .expiration(flag("expiration", 0.5));
    env.operator().setPollInterval(Duration.ofSeconds(8));
    env.operator().start();
    env.user().applySpec();
    awaitCompletion();
    load.begin();
    for (int number = 1; number <= CHANGES; number++) {
      Change drawn = Change.values()[random.nextInt(Change.values().length)];
      apply(
          Change.valueOf(
              env.faultScheduler()
                  .text("change", "number " + number, drawn.name(), Change.DRAIN.name())),
          number);
      awaitCompletion();
    }
  }

  private void apply(Change change, int number) {
    switch (change) {
      case UPGRADE, CANARY -> spec.image("aerospike:ce-8.1.2." + number);
      case SCALE_UP -> spec.size(spec.size() + 1);
      case SCALE_DOWN -> spec.size(Math.max(spec.replicationFactor(), spec.size() - 1));
      case DRAIN -> drain();
    }
    spec.canary(change == Change.CANARY);
    env.user().applySpec();
    if (change == Change.CANARY) {
      approveCanary();
    }
  }

  private void drain() {
    List<StoredObject> pods = env.user().pods();
    ObjectKey pod = pods.get(random.nextInt(pods.size())).key();
    WriteResponse response =
        new EvictionApi(env.kubernetes().store()).evict(StoreWriter.DRAIN, pod, WriteCondition.ANY);
    if (!(response instanceof WriteResponse.Accepted)) {
      oracles.violations().report(oracles.convergence(), "the eviction of " + pod + " was refused");
    }
  }

  private void approveCanary() {
    env.engine().runUntil(() -> canary().isPresent(), TIMEOUT);
    env.engine().run(flag("long review", 0.3) ? CANARY_REVIEW : PAUSE);
    canary()
        .flatMap(wait -> APPROVAL.matcher(wait.message()).results().findFirst())
        .ifPresent(command -> env.user().annotate(command.group(1), command.group(2)));
  }

  private Optional<Problem> canary() {
    return env.user()
        .cluster()
        .orElseThrow()
        .clusterStatus()
        .problem(Reason.AWAITING_CANARY_APPROVAL);
  }

  private void awaitCompletion() {
    env.engine().run(PAUSE);
    oracles.convergence().requireWithin(TIMEOUT);
    env.engine().run(PAUSE);
  }

  private boolean flag(String name, double probability) {
    return env.faultScheduler().flag("cluster", name, random.happens(probability));
  }
}
