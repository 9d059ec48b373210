package io.acko.bootstrap.blackbox;

import static io.acko.bootstrap.blackbox.Waits.await;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import com.aerospike.client.AerospikeException;
import io.acko.adapters.simulation.aerospike.data.DataPath.Read;
import io.acko.adapters.testkit.cluster.Clusters;
import io.acko.bootstrap.blackbox.SoakSpec.Change;
import io.acko.bootstrap.blackbox.SoakSpec.Storage;
import io.acko.bootstrap.blackbox.SoakStalls.Stall;
import io.acko.bootstrap.blackbox.SoakTotals.Counter;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * The soak of one cluster. Each step takes random actions on the stable cluster, waits until it is
 * stable again, and checks the stalls, the settings and every key. The seed fixes the choices, but
 * not their timing.
 */
final class SoakRun {
  /** The nightly workflow looks for this file, which blocks a release. */
  private static final Path DATA_LOSS = Path.of("target", "blocking.txt");

  private static final int MAX_OPERATIONS_BETWEEN_ACTIONS = 600;
  private static final int DISRUPTION_PERCENT = 40;
  private static final int EXAMPLES = 5;

  private enum Action {
    KILL_SERVER,
    KILL_POD,
    LOSE_VOLUME,
    CHANGE_DYNAMICALLY,
    CHANGE_SPEC,
    REVERT_SPEC,
    RESTART,
    DRAIN,
    KILL_OPERATOR
  }

  private final Installation installation;
  private final ClusterUnderTest cluster;
  private final long seed;
  private final SoakTotals totals;
  private final Random random;
  private final SoakAdministrator administrator;
  private final SoakServers servers;
  private final SoakStalls stalls = new SoakStalls();
  private final SoakHistory history = new SoakHistory();

  private SoakSpec specBeforeStep;
  private SoakSpec spec;
  private int step;

  private SoakRun(
      Installation installation, ClusterUnderTest cluster, long seed, SoakTotals totals) {
    this.installation = installation;
    this.cluster = cluster;
    this.seed = seed;
    this.totals = totals;
    // The first values of Random are similar for consecutive seeds.
    random = new Random(new Random(seed).nextLong());
    administrator = new SoakAdministrator(installation, cluster, stalls, totals);
    servers = new SoakServers(cluster);
    spec = SoakSpec.initial(seed);
    specBeforeStep = spec;
  }

  /** Creates a cluster and starts new steps for this long. */
  static void play(Installation installation, long seed, Duration duration, SoakTotals totals) {
    try (ClusterUnderTest cluster = new ClusterUnderTest(installation)) {
      SoakRun run = new SoakRun(installation, cluster, seed, totals);
      try {
        run.playSteps(duration);
      } catch (RuntimeException failure) {
        run.violation("the soak cannot continue: " + failure);
        throw failure;
      }
    }
  }

  private void playSteps(Duration duration) {
    log("create in " + cluster.namespace());
    submit(() -> cluster.create(spec.patch(cluster.namespace())));
    // The creation is not checked for stalls, because it includes the first pull of the image.
    administrator.workUntil("a stable cluster", this::isStable);
    try (SoakWorkload workload =
            new SoakWorkload(cluster::readyIps, history, stalls, totals, seed);
        PodHistory pods = new PodHistory(cluster.databasePods())) {
      workload.load();
      Instant end = Instant.now().plus(duration);
      try {
        do {
          playStep(workload, pods);
        } while (Instant.now().isBefore(end));
      } catch (RuntimeException failure) {
        auditAfter(failure, workload);
        throw failure;
      }
    }
  }

  /**
   * A loss can keep the cluster from becoming stable, so that the step fails before its audit.
   * Deleted records are not checked here, because the step has not yet excused any of them.
   */
  private void auditAfter(RuntimeException failure, SoakWorkload workload) {
    try {
      requireNone(
          history.audit(readAll(workload)).notKept(),
          "writes are missing after a failed step; they may only be on stopped pods");
    } catch (RuntimeException unreadable) {
      failure.addSuppressed(unreadable);
      noteLoss("the records could not be read after a failed step: " + unreadable);
    }
  }

  private void playStep(SoakWorkload workload, PodHistory pods) {
    step++;
    specBeforeStep = spec;
    int stoppedBefore = pods.deleted().size();
    List<Action> actions = drawActions();

    workload.runAround(
        () -> {
          for (Action action : actions) {
            take(action);
            long next = workload.acknowledged() + random.nextInt(MAX_OPERATIONS_BETWEEN_ACTIONS);
            administrator.workUntil("acknowledged writes", () -> workload.acknowledged() > next);
          }
          awaitStable();
        });

    int stopped = pods.deleted().size() - stoppedBefore;
    if (stopped > 0 || actions.contains(Action.KILL_SERVER)) {
      coldStart().ifPresent(history::coldStarted);
    }
    audit(workload);
    checkStalls();
    podNames().forEach(pod -> checkSettings(pod, spec.settings(cluster.namespace())));
    totals.add(Counter.PODS_STOPPED, stopped);
    totals.add(Counter.STEPS, 1);
  }

  private List<Action> drawActions() {
    // Even the shortest soak tests that a restarted container keeps a dynamic change.
    if (step == 1 || chance(20)) {
      return List.of(Action.CHANGE_DYNAMICALLY, Action.KILL_SERVER);
    }
    List<Action> actions = new ArrayList<>();
    actions.add(chance(15) ? Action.RESTART : Action.CHANGE_SPEC);
    if (chance(40)) {
      boolean revert = actions.contains(Action.CHANGE_SPEC) && chance(50);
      actions.add(revert ? Action.REVERT_SPEC : Action.CHANGE_SPEC);
    }
    if (chance(25)) {
      actions.add(random.nextInt(actions.size()) + 1, Action.KILL_OPERATOR);
    }
    if (chance(DISRUPTION_PERCENT)) {
      actions.add(random.nextInt(actions.size() + 1), Action.DRAIN);
    }
    // A fault comes first, while every replica exists. Any later overlap is the operator's doing.
    if (chance(DISRUPTION_PERCENT)) {
      actions.addFirst(drawFault());
    }
    return actions;
  }

  private Action drawFault() {
    if (spec.storage() != Storage.MEMORY && chance(30)) {
      return Action.LOSE_VOLUME;
    }
    return chance(50) ? Action.KILL_SERVER : Action.KILL_POD;
  }

  private void take(Action action) {
    switch (action) {
      case KILL_SERVER -> killServer(drawPods(action, 1).getFirst());
      case CHANGE_DYNAMICALLY -> changeDynamically();
      case KILL_POD, LOSE_VOLUME ->
          administrator.kill(drawPods(action, 1).getFirst(), action == Action.LOSE_VOLUME);
      case CHANGE_SPEC -> {
        Change change = Change.values()[random.nextInt(Change.values().length)];
        apply("change " + change, spec.with(change, /* dynamically= */ chance(50), random));
      }
      case REVERT_SPEC -> apply("revert", specBeforeStep);
      case RESTART -> {
        log(action.name());
        submit(() -> cluster.patch("operations: [{kind: PodRestart, id: step-" + step + "}]"));
        totals.add(Counter.SPEC_CHANGES, 1);
      }
      case DRAIN -> administrator.drain(drawPods(action, 2));
      case KILL_OPERATOR -> {
        log(action.name());
        installation.killOperator();
        totals.add(Counter.OPERATOR_KILLS, 1);
      }
    }
  }

  /** Waits for the end of the change, so that every replica exists when a server is killed next. */
  private void changeDynamically() {
    Change change = step > 1 && chance(30) ? Change.REPLICATION_FACTOR : Change.CONFIG;
    List<String> before = podUids();
    apply("dynamic change " + change, spec.with(change, /* dynamically= */ true, random));
    awaitStable();
    if (!podUids().equals(before)) {
      violation("a dynamic change replaced a pod");
    }
  }

  private void killServer(Pod pod) {
    administrator.killServer(pod);
    log("the container restarted in the same pod");
    // By the end of the step, the operator could have corrected a setting that the restart undid.
    checkSettings(pod.getMetadata().getName(), spec.changedSettings());
  }

  private List<String> podNames() {
    return cluster.databasePods().list().getItems().stream()
        .map(pod -> pod.getMetadata().getName())
        .toList();
  }

  private List<String> podUids() {
    return cluster.databasePods().list().getItems().stream()
        .map(pod -> pod.getMetadata().getUid())
        .sorted()
        .toList();
  }

  private List<Pod> drawPods(Action action, int count) {
    List<Pod> pods = new ArrayList<>(cluster.databasePods().list().getItems());
    // The number of pods depends on timing, and must not affect later choices.
    Collections.shuffle(pods, new Random(random.nextLong()));
    List<Pod> drawn = pods.stream().limit(count).toList();
    log(action + " " + drawn.stream().map(pod -> pod.getMetadata().getName()).toList());
    return drawn;
  }

  private void apply(String what, SoakSpec next) {
    if (!next.equals(spec)) {
      log(what + " to " + next);
      submit(() -> cluster.patch(next.patch(cluster.namespace())));
      if (next.replicas() != spec.replicas()) {
        stalls.factorChanged(Instant.now());
      }
      spec = next;
      totals.add(Counter.SPEC_CHANGES, 1);
    }
  }

  /** Repeats a request while the webhook is down, as it is after any cluster's operator kill. */
  private static void submit(Runnable request) {
    await("the webhook")
        .ignoreExceptionsMatching(
            failure ->
                failure instanceof KubernetesClientException refused
                    && refused.getCode() / 100 != 4)
        .untilAsserted(request::run);
  }

  private void awaitStable() {
    stalls.waitBegins();
    administrator.workUntil(
        "a stable cluster",
        () -> {
          stalls.observed(servers.state(), Instant.now());
          return !administrator.isDraining() && isStable();
        });
  }

  /** Asks the servers too, because the status is outdated after an eviction or an operator kill. */
  private boolean isStable() {
    if (!Clusters.isSettled(cluster.resource().require())) {
      return false;
    }
    List<Pod> pods = cluster.databasePods().list().getItems();
    if (pods.size() != spec.size() || !pods.stream().allMatch(PodHistory::isReady)) {
      return false;
    }
    List<String> keys = cluster.info("cluster-stable:ignore-migrations=false;size=" + spec.size());
    return keys.size() == spec.size()
        && Set.copyOf(keys).size() == 1
        && keys.getFirst().matches("\\p{XDigit}+");
  }

  /** Returns why a pod that stopped in this step was allowed to start with its old records. */
  private Optional<SoakExemption> coldStart() {
    if (spec.storage() == Storage.MEMORY) {
      return Optional.empty();
    }
    if (spec.storage() == Storage.KEEP) {
      return Optional.of(SoakExemption.RESTART_WITH_KEEP);
    }
    Optional<String> report = cluster.deletesReport();
    report.ifPresent(
        text -> {
          log(text);
          totals.add(Counter.REPORTED_COLD_STARTS, 1);
          // An open report would also excuse the next steps.
          submit(cluster::acknowledgeDeletesReport);
        });
    return report.map(_ -> SoakExemption.REPORTED_COLD_START);
  }

  private static Map<String, Read> readAll(SoakWorkload workload) {
    return await("a read of all records")
        .ignoreExceptionsInstanceOf(AerospikeException.class)
        .until(workload::readAll, _ -> true);
  }

  private void audit(SoakWorkload workload) {
    Map<String, Read> reads = readAll(workload);
    SoakHistory.Audit audit = history.audit(reads);
    audit.excused().forEach(totals::excuse);
    log("audited %d keys, excused %d deletes".formatted(reads.size(), audit.excused().size()));
    requireNone(audit.notKept(), "writes were lost or reverted");
    requireNone(audit.returned(), "deleted records returned");
  }

  private void checkStalls() {
    for (Stall stall : stalls.takeStalls()) {
      if (stalls.isExcused(stall, installation.operatorKills())) {
        log("excused stall: " + stall);
        totals.add(Counter.EXCUSED_STALLS, 1);
      } else {
        violation("stall without an excuse: " + stall);
      }
    }
  }

  private void checkSettings(String pod, Map<String, String> expected) {
    List<String> wrong = servers.wrongSettings(pod, expected);
    if (!wrong.isEmpty()) {
      violation("settings differ from the spec: " + wrong);
    }
  }

  private void requireNone(List<?> findings, String what) {
    if (findings.isEmpty()) {
      return;
    }
    String loss =
        "%d %s, such as %s"
            .formatted(findings.size(), what, findings.stream().limit(EXAMPLES).toList());
    noteLoss(loss);
    violation(loss);
  }

  private void noteLoss(String loss) {
    try {
      Files.writeString(DATA_LOSS, position() + ": " + loss + "\n", CREATE, APPEND);
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }

  private void violation(String message) {
    log("VIOLATION: " + message);
    totals.addViolation(position() + ": " + message);
    installation.saveReport("soak-" + seed + "-step-" + step, cluster.namespace());
  }

  private boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }

  private void log(String message) {
    System.out.printf("[%4d s] %s: %s%n", totals.elapsedSeconds(), position(), message);
  }

  private String position() {
    return "seed %d (%s), step %d".formatted(seed, spec.storage(), step);
  }
}
