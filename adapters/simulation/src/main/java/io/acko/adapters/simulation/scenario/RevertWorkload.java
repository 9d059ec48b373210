package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.engine.decision.FaultScheduler;
import io.acko.adapters.simulation.engine.decision.FaultScheduler.PlannedAction;
import io.acko.adapters.simulation.engine.decision.ScheduledAction;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.NodeCapacity;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Searches for deadlocks. On Kubernetes nodes with room for one pod each, the user makes
 * overlapping edits that cannot complete and reverts them. The user then does only what the status
 * asks for. Some runs are a {@link StorageEditWorkload} instead.
 */
final class RevertWorkload {
  private static final Duration CREATION = Duration.ofMinutes(5);
  private static final Duration EDITING = Duration.ofSeconds(90);
  private static final Duration LONGEST_EDIT = Duration.ofMinutes(3);
  private static final int MAX_EDITS = 4;

  private final SimulationEnvironment env;
  private final SimulationEngine engine;

  /**
   * Records the random values that pass through it, so that a failing run can be replayed and
   * simplified. It normally returns the drawn value, and in a replay the value from the script. If
   * the script has none, the {@code fallback} applies, or false for a flag.
   */
  private final FaultScheduler scheduler;

  private final RandomStream random;
  private final SpecBuilder spec;
  private int size;
  private int racks;
  private boolean usesPvcs;

  /** Counts the edits, so that each edit can use a new value. */
  private int editCount;

  private int awaitedReverts;

  private enum Edit {
    SCALE_UP,
    SCALE_UP_WITH_IMAGE,
    RACK_IN_EMPTY_ZONE,
    UNSCHEDULABLE_PODS,
    UNPULLABLE_IMAGE,
    HIBERNATE,
    CHANGE_CONFIG,
    RESTART_LAST_POD,
    DELETE_POD,
    LOSE_NODE_AND_SCALE_DOWN
  }

  private RevertWorkload(SimulationEnvironment env) {
    this.env = env;
    this.engine = env.engine();
    this.scheduler = env.faultScheduler();
    this.random = engine.seed().stream("reverts");
    this.spec = env.user().spec();
  }

  static void run(SimulationEnvironment env, HistoryLoad load) {
    boolean drawn = env.engine().seed().stream("kind-of-edits").happens(0.4);
    if (env.faultScheduler().flag("edits", "of the storage", drawn)) {
      StorageEditWorkload.run(env, load);
    } else {
      new RevertWorkload(env).run(load);
    }
  }

  private void run(HistoryLoad load) {
    chooseSpec();
    int nodesWithRoom =
        size + scheduler.number("nodes", "spare", random.happens(0.3) ? 1 : 0, /* fallback= */ 0);
    List<String> nodes = env.kubernetes().nodes();
    for (int i = 0; i < nodes.size(); i++) {
      env.kubernetes()
          .setCapacity(nodes.get(i), i < nodesWithRoom ? NodeCapacity.ONE_POD : NodeCapacity.FULL);
    }
    env.operator().start();
    if (scheduler.flag("cluster", "created too large", random.happens(0.15))) {
      spec.size(nodesWithRoom + 1);
      env.user().applySpec();
      engine.run(EDITING);
      apply(one -> one.size(size));
    } else if (scheduler.flag(
        "cluster",
        "created with an absent storage class",
        usesPvcs && engine.seed().stream("storage-class").happens(0.3))) {
      apply(one -> one.storageClass(SimulatedKubernetes.ABSENT_STORAGE_CLASS));
      engine.run(EDITING);
      apply(one -> one.storageClass(""));
      engine.runUntil(new TrueClusterHealth(env)::isHealthy, CREATION);
    } else {
      env.user().applySpec();
      engine.runUntil(new TrueClusterHealth(env)::isHealthy, CREATION);
      engine.run(Duration.ofSeconds(30));
    }
    load.begin();
    scheduler.plan("edits", 1 + random.nextInt(MAX_EDITS), this::drawn, this::execute);
    TopologyChanges drains = new TopologyChanges(env).plan(EDITING, TopologyChanges.Change.DRAIN);
    engine.run(EDITING);
    drains.finish();
    engine.runUntil(() -> awaitedReverts == 0, LONGEST_EDIT);
    new StatusFollower(env).start();
  }

  private void chooseSpec() {
    new RandomCluster(env).choose();
    size = spec.size();
    racks = Math.min(spec.racks(), size - 1);
    usesPvcs = spec.hasPvcs();
    spec.racks(racks).preflight(!scheduler.flag("cluster", "no preflight", random.happens(0.5)));
  }

  private PlannedAction drawn() {
    Edit edit = Edit.values()[random.nextInt(Edit.values().length)];
    return new PlannedAction(edit.name(), random.between(Duration.ZERO, EDITING));
  }

  private void execute(ScheduledAction scheduled) {
    scheduled.markStarted();
    engine.addTrace("edits", "edit", scheduled.name());
    editCount++;
    switch (Edit.valueOf(scheduled.name())) {
      case SCALE_UP -> scaleUp(scheduled);
      case SCALE_UP_WITH_IMAGE -> {
        spec.image("aerospike:ce-8.1.2." + editCount);
        scaleUp(scheduled);
      }
      case RACK_IN_EMPTY_ZONE ->
          editAndRevert(
              scheduled,
              one -> one.racks(racks + 1).rackInEmptyZone(racks + 1),
              one -> one.racks(racks));
      case UNSCHEDULABLE_PODS ->
          editAndRevert(scheduled, one -> one.unschedulable(true), one -> one.unschedulable(false));
      case UNPULLABLE_IMAGE ->
          editAndRevert(
              scheduled, one -> one.registry(StoredObject.EMPTY_REGISTRY), one -> one.registry(""));
      case HIBERNATE -> {
        // Hibernation keeps only the PVCs, so a cluster without PVCs stays running.
        boolean canHibernate = usesPvcs;
        editAndRevert(scheduled, one -> one.hibernated(canHibernate), one -> one.hibernated(false));
      }
      case CHANGE_CONFIG -> apply(one -> one.protoFdMax(15_000 + editCount));
      case RESTART_LAST_POD ->
          env.user().pods().reversed().stream()
              .findFirst()
              .ifPresent(
                  pod ->
                      apply(
                          one ->
                              one.operation("PodRestart", "one-" + editCount, pod.key().name())));
      case DELETE_POD -> loseOnePod(scheduled, _ -> {});
      case LOSE_NODE_AND_SCALE_DOWN ->
          loseOnePod(
              scheduled,
              pod -> {
                env.kubernetes().setCapacity(pod.pod().node(), NodeCapacity.FULL);
                size = Math.max(Math.max(2, racks + 1), size - 1);
                apply(one -> one.size(size));
              });
    }
  }

  private void scaleUp(ScheduledAction scheduled) {
    int more = scheduled.number("more", () -> 1 + random.nextInt(3));
    editAndRevert(scheduled, one -> one.size(size + more), one -> one.size(size));
  }

  /**
   * Deletes a random pod and then passes it to {@code also}. So that no record is lost, this
   * happens only if every Aerospike node runs, nothing migrates, and no disruption or hibernation
   * is pending.
   */
  private void loseOnePod(ScheduledAction scheduled, Consumer<StoredObject> also) {
    boolean quiet =
        env.user()
            .cluster()
            .orElseThrow()
            .clusterStatus()
            .operatorState()
            .journal()
            .current()
            .isEmpty();
    if (quiet && !spec.isHibernated() && new TrueClusterHealth(env).isHealthy()) {
      StoredObject pod = TargetPod.pod(scheduled, env.user().pods(), random);
      env.user().delete(Kinds.POD, pod.key().name());
      also.accept(pod);
    }
  }

  private void editAndRevert(
      ScheduledAction scheduled, Consumer<SpecBuilder> edit, Consumer<SpecBuilder> revert) {
    apply(edit);
    awaitedReverts++;
    engine.after(
        scheduled.time("for", () -> random.between(Duration.ZERO, LONGEST_EDIT)),
        () -> {
          apply(revert);
          awaitedReverts--;
        });
  }

  private void apply(Consumer<SpecBuilder> edit) {
    edit.accept(spec);
    env.user().applySpec();
  }
}
