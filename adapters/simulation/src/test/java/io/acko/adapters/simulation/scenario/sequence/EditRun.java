package io.acko.adapters.simulation.scenario.sequence;

import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.simulation.aerospike.data.MigrationRate;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.Trace;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.NodeCapacity;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.Restriction;
import io.acko.adapters.simulation.oracle.ConvergenceOracle;
import io.acko.adapters.simulation.oracle.OracleViolation;
import io.acko.adapters.simulation.oracle.RuntimeConfigOracle;
import io.acko.adapters.simulation.scenario.BulkFill;
import io.acko.adapters.simulation.scenario.ClientLoad;
import io.acko.adapters.simulation.scenario.OracleSet;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.adapters.simulation.scenario.TrueClusterHealth;
import io.acko.adapters.simulation.scenario.sequence.Edit.Trait;
import io.acko.adapters.simulation.scenario.sequence.EditCase.Operator;
import io.acko.adapters.simulation.scenario.sequence.EditCase.Step;
import io.acko.adapters.simulation.scenario.sequence.Failure.Requirement;
import io.acko.adapters.simulation.scenario.timeline.EventLog.Actor;
import io.acko.adapters.simulation.scenario.timeline.EventLogRecorder;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs one {@link EditCase} with the real operator, while the {@link Judges} and the oracles of the
 * random runs check it. When the fault has ended, the user follows the status, and the cluster must
 * reach its spec.
 */
final class EditRun implements MeshListener {
  private static final int COLD_RECORDS = 32;
  private static final int EXPIRING_RECORDS = 48;

  /** With records of this size, the data passes the former eviction threshold of 4%. */
  private static final long LARGE_RECORD_BYTES = 1 << 20;

  private static final int FULL_PERCENT = 72;

  /** Slow enough that a short fault ends before the migrations that it has caused. */
  private static final MigrationRate SLOW = MeshSettings.slow().migrationRate();

  /** The other servers notice a fault within this time. */
  private static final int NOTICE_SECONDS = 12;

  /** How long the user lets nothing change before following the status. */
  private static final int PATIENCE_SECONDS = 90;

  /** The cluster has noticed a fault by then, and a long fault lasts for over two more minutes. */
  private static final int OPERATOR_AWAY_SECONDS = 20;

  private static final Duration SCHEDULING_TIME = Duration.ofSeconds(10);
  private static final int MOST_ADVICE = 5;
  private static final Pattern ASKS_FOR_MACHINES =
      Pattern.compile("(add|provide|need)[^;]* Kubernetes node");

  private final EditCase editCase;
  private final Edit edit;
  private final SimulationEnvironment env;
  private final ClusterUnderTest cluster;
  private final StoredAccounts accounts;
  private final Judges judges;
  private final OracleSet oracles;
  private final ConvergenceOracle convergence;
  private final EventPlayer events;
  private final FaultPlayer faults;
  private final EventLogRecorder log;
  private final BlameJudge blame = new BlameJudge();

  /** The oracles know only the records of this client, which never writes them again. */
  private final ClientLoad load;

  private boolean hasFirstRecords;
  private boolean isEdited;
  private boolean hasReachedServer;

  /**
   * How a run has ended.
   *
   * @param story what the user, the fault, the operator and Kubernetes did, one line for each step
   */
  record Result(
      EditCase editCase, Optional<Failure> failure, List<String> story, List<Trace.Entry> trace) {}

  private EditRun(EditCase editCase, int traceKept) {
    this.editCase = editCase;
    edit = editCase.edit();
    env = new SimulationEnvironment(new Seed(1), traceKept, MeshSettings.fast());
    ObjectStore store = env.kubernetes().store();
    cluster = new ClusterUnderTest(env);
    accounts = new StoredAccounts(cluster.mesh());
    judges = new Judges(env, cluster, accounts, edit.fewestReplicas());
    oracles = new OracleSet(env, /* ofCluster= */ true);
    convergence = new ConvergenceOracle(env.engine(), store, oracles.violations());
    events = new EventPlayer(env, cluster, edit.cluster(), judges.records());
    faults = new FaultPlayer(env, cluster, events, judges.records());
    log = new EventLogRecorder(env.engine(), store, SimulationEnvironment.CLUSTER);
    load = newClient(StoredAccounts.NAMESPACE, "load");
    store.listen(blame);
  }

  static Result run(EditCase editCase, int traceKept) {
    EditRun run = new EditRun(editCase, traceKept);
    run.judges.run(
        () -> {
          run.createCluster();
          run.playEditAndFault();
          run.recover();
          run.end();
        });
    return new Result(
        editCase, run.judges.failure(), run.story(), run.env.engine().trace().latest());
  }

  @Override
  public void started(Server server) {
    hasReachedServer = true;
    addToStory(Actor.AEROSPIKE, "the server of " + nameOf(server) + " starts");
  }

  @Override
  public void stopped(Server server) {
    hasReachedServer |= cluster.isHibernationRequested();
    hasReachedServer |=
        edit.has(Trait.REMOVES_POD) && !cluster.isDesired(ClusterUnderTest.podOf(server));
    addToStory(Actor.AEROSPIKE, "the server of " + nameOf(server) + " stops");
  }

  @Override
  public void reconfigured(Server server, String parameter) {
    hasReachedServer |= edit.change().stream().anyMatch(field -> field.path().endsWith(parameter));
  }

  private void createCluster() {
    setMachines(edit.cluster().pods() + 1);
    env.aerospike()
        .setHosts(
            _ ->
                new HostEnvironment() {
                  @Override
                  public long fileDescriptors() {
                    return Edit.MOST_OPEN_FILES;
                  }
                });
    if (edit.has(Trait.LARGE_VOLUMES)) {
      env.kubernetes().setSmallestVolume("8Gi");
      env.kubernetes().store().impose(Restriction.Type.STORAGE_CLASS_FIXED.on(Kinds.PVC));
    }
    if (edit.has(Trait.NO_ADDRESSES)) {
      env.kubernetes().setAssignsBalancerAddresses(false);
      env.kubernetes().setNodesHaveExternalAddresses(false);
    }
    if (edit.has(Trait.REMOVES_POD)) {
      judges.outages().requireReturnOfRemovedPods();
    }
    oracles.checkDurability(env, load.client());
    env.operator().start();
    events.apply(edit.initialSpec());
    await(this::hasReachedSpec);
    if (cluster.isInSpec(StoredAccounts.NAMESPACE)) {
      writeFirstRecords(cluster.mesh().running().getFirst());
      judges.deletes().deleteRecords();
    }
    if (cluster.isInSpec(Edit.OTHER_NAMESPACE)) {
      newClient(Edit.OTHER_NAMESPACE, "other load").add(COLD_RECORDS);
    }
    if (edit.has(Trait.FULL)) {
      BulkFill.to(env, FULL_PERCENT, /* coldStart= */ Duration.ZERO);
    }
    await(judges.outages()::isObserved);

    env.kubernetes().store().listen(log);
    cluster.mesh().listen(this);
  }

  private ClientLoad newClient(String namespace, String random) {
    return new ClientLoad(env, namespace, /* keys= */ 0, Duration.ZERO, random);
  }

  private void writeFirstRecords(Server server) {
    hasFirstRecords = true;
    load.add(COLD_RECORDS);
    accounts.openExpiring(server, EXPIRING_RECORDS);
  }

  /** A client may use an added namespace as soon as the first server offers it. */
  private void writeToAddedNamespace() {
    if (isEdited && !hasFirstRecords) {
      cluster.servingClusters().stream()
          .flatMap(List::stream)
          .filter(ClusterUnderTest::hasAccounts)
          .findFirst()
          .ifPresent(this::writeFirstRecords);
    }
  }

  private void playEditAndFault() {
    switch (editCase.step()) {
      case EDIT -> {}
      case REVERT -> {
        apply(/* edited= */ true);
        finishChange();
      }
      case EARLY_REVERT -> applyAndAwaitMiddle(/* edited= */ true);
    }

    boolean edited = editCase.step() == Step.EDIT;
    switch (editCase.moment()) {
      case BEFORE -> {
        playFault();
        judges.await(() -> false, NOTICE_SECONDS);
        apply(edited);
      }
      case START -> {
        apply(edited);
        await(this::isSpecObserved);
        playFault();
      }
      case WAIT -> {
        cluster.mesh().setMigrationRate(SLOW);
        apply(edited);
        if (!await(cluster::hasWaitingPod)) {
          judges.fail(new Failure(Requirement.SEQUENCE_RUNS, "no pod waits for its copies"));
        }
        playFault();
      }
      case MIDDLE -> {
        applyAndAwaitMiddle(edited);
        playFault();
      }
      case END -> {
        apply(edited);
        finishChange();
        playFault();
      }
      case UNOBSERVED_END -> {
        applyAndAwaitMiddle(edited);
        stopOperator();
        await(this::isStable);
        judges.await(() -> false, NOTICE_SECONDS);
        playFault();
      }
    }
  }

  private void apply(boolean edited) {
    if (edit.has(Trait.RESTORES)) {
      addToStory(Actor.USER, "restores the cluster without its status and its pods");
      deleteResourceAndPods();
    } else {
      addToStory(Actor.USER, (edited ? "edits: " : "reverts: ") + edit.name());
    }
    if (edit.has(Trait.RESTORES) || edit.has(Trait.HIBERNATES)) {
      judges.outages().allowWaitForAllPods();
    }
    if (edited && edit.has(Trait.FULL)) {
      giveSpareMachineToHighestPod();
    }
    isEdited = edited;
    hasReachedServer = false;
    events.apply(edited ? edit.editedSpec() : edit.revertedSpec());
    judges.eventHappened();
  }

  /** A StatefulSet shrinks from the end, so the Pending pod then stays as long as that pod does. */
  private void giveSpareMachineToHighestPod() {
    String passedOver = ClusterUnderTest.name(edit.cluster().pods());
    env.kubernetes().setSchedulable(passedOver, false);
    env.engine().after(SCHEDULING_TIME, () -> env.kubernetes().setSchedulable(passedOver, true));
  }

  /** Leaves the objects that a restore brings back before the resource. */
  private void deleteResourceAndPods() {
    judges.deletes().userDeletesStatus();
    cluster.pods().forEach(events::deletePod);
    env.user().edit(whole -> whole.with("metadata", whole.map("metadata").without("finalizers")));
    env.user().deleteClusterOrphaningObjects();
  }

  private void applyAndAwaitMiddle(boolean edited) {
    cluster.mesh().setMigrationRate(SLOW);
    apply(edited);
    if (edit.has(edited ? Trait.NEEDS_CONSENT : Trait.REVERT_NEEDS_CONSENT)) {
      consentOnceAsked();
    }
    await(() -> hasReachedServer || hasReachedSpec() || judges.isQuietFor(PATIENCE_SECONDS));
    if (edited && edit.cluster().replicas() == 1) {
      // The servers accept the new factor some seconds before they begin to copy the records.
      judges.await(() -> cluster.remainingMigrations() > 0, NOTICE_SECONDS);
    }
    if (!cluster.isHibernationRequested()) {
      await(() -> judges.isHalfMigrated() || isStable() || judges.isQuiet());
    }
  }

  private void consentOnceAsked() {
    BooleanSupplier isAsked = () -> isSpecObserved() && events.canDo(Advice.CONSENT);
    await(() -> isAsked.getAsBoolean() || hasReachedServer || judges.isQuietFor(PATIENCE_SECONDS));
    if (isAsked.getAsBoolean()) {
      follow(Advice.CONSENT);
    }
  }

  private void playFault() {
    if (!await(() -> !faults.targets(editCase.fault()).isEmpty())) {
      judges.fail(new Failure(Requirement.SEQUENCE_RUNS, "the fault finds no pod"));
      return;
    }
    boolean loadsOldFiles = edit.has(Trait.ABANDONS_FILES) && editCase.step() != Step.EDIT;
    if (edit.mustKeepDeletes() && !loadsOldFiles) {
      judges.deletes().requireNoneReturned("during an edit without a failure");
    }
    if (editCase.operator() != Operator.RUNS) {
      stopOperator();
    }
    List<Integer> targets = faults.targets(editCase.fault());
    int pod = editCase.hitsLowestPod() ? targets.getFirst() : targets.getLast();
    addToStory(Actor.FAULT, editCase.faultText() + ", " + ClusterUnderTest.name(pod));
    cluster.mesh().setMigrationRate(SLOW);
    faults.play(editCase.fault(), pod, editCase.isLong());
    judges.eventHappened();
  }

  private void stopOperator() {
    if (cluster.operatorRuns()) {
      addToStory(Actor.FAULT, "the operator stops");
      env.operator().stop();
    }
  }

  private void startOperator() {
    addToStory(Actor.USER, "starts the operator");
    env.operator().start();
    judges.eventHappened();
  }

  private void recover() {
    if (editCase.operator() == Operator.RETURNS) {
      judges.await(() -> false, OPERATOR_AWAY_SECONDS);
      startOperator();
    }
    await(faults::isOver);
    // The migrations that the returning pod causes are slow too.
    await(() -> cluster.haveAllJoined() || judges.isQuiet());
    judges.await(() -> false, NOTICE_SECONDS);
    cluster.mesh().setMigrationRate(MeshSettings.fast().migrationRate());
    if (editCase.operator() == Operator.STOPPED) {
      await(() -> isStable() || judges.isQuiet());
      startOperator();
    }

    finishChange();
    if (isEdited && (edit.has(Trait.CANNOT_FINISH) || edit.has(Trait.HIBERNATES))) {
      apply(/* edited= */ false);
      finishChange();
    }
  }

  /** Waits for the spec to take effect, and follows the status whenever nothing else happens. */
  private void finishChange() {
    if (isEdited && edit.has(Trait.CANNOT_FINISH)) {
      await(() -> judges.isQuietFor(PATIENCE_SECONDS));
      return;
    }
    for (int followed = 0; followed < MOST_ADVICE && !hasReachedSpec(); followed++) {
      if (!await(() -> hasReachedSpec() || wayOut().isPresent())) {
        break;
      }
      wayOut().ifPresent(Runnable::run);
    }
    if (!hasReachedSpec()) {
      Requirement broken =
          cluster.serves() ? Requirement.EDIT_FINISHES : Requirement.SERVICE_RETURNS;
      judges.fail(
          new Failure(
              broken, "the cluster does not reach its spec: " + cluster.status().phaseReason()));
    } else if (isEdited && edit.has(Trait.DATA_GROWS)) {
      addToStory(Actor.USER, "lets the data grow beyond the former threshold");
      cluster.mesh().setRecordBytes(LARGE_RECORD_BYTES);
      judges.await(() -> false, NOTICE_SECONDS);
    }
  }

  /** Returns what the status advises, once the user has waited in vain. */
  private Optional<Runnable> wayOut() {
    if (!judges.isQuietFor(PATIENCE_SECONDS) || hasReachedSpec()) {
      return Optional.empty();
    }
    boolean isRefused = cluster.status().problem(Reason.PERMANENT_ERROR).isPresent();
    if (isRefused && !isEdited && edit.has(Trait.REVERT_MAY_BE_REFUSED)) {
      return Optional.of(() -> apply(/* edited= */ true));
    }
    if (asksForMachines()) {
      return Optional.of(this::addMachines);
    }
    return Stream.of(Advice.values())
        .filter(events::canDo)
        .findFirst()
        .map(advice -> () -> follow(advice));
  }

  private void follow(Advice advice) {
    addToStory(Actor.USER, "follows the status: " + advice.text());
    events.play(advice, List.of());
    judges.eventHappened();
  }

  private boolean asksForMachines() {
    return env.kubernetes().nodes().size() < ClusterSpec.MAX_SIZE
        && cluster.status().problems().stream()
            .map(problem -> problem.advice().text())
            .anyMatch(ASKS_FOR_MACHINES.asPredicate())
        && env.user().pods().stream().anyMatch(pod -> pod.pod().node().isEmpty());
  }

  private void addMachines() {
    addToStory(Actor.USER, "follows the status: add Kubernetes nodes");
    setMachines(ClusterSpec.MAX_SIZE);
    judges.eventHappened();
  }

  private void setMachines(int count) {
    List<String> names =
        IntStream.range(0, count).mapToObj(i -> "host-" + (char) ('a' + i)).toList();
    env.kubernetes().setNodes(names);
    names.forEach(name -> env.kubernetes().setCapacity(name, NodeCapacity.DEFAULT));
  }

  private void end() {
    if (judges.failure().isPresent()) {
      return;
    }
    judges.end();
    new RuntimeConfigOracle(env.kubernetes().store(), env.aerospike(), oracles.violations())
        .requireDesiredConfig();
    oracles.endedInAnyState();
    failOnViolation(_ -> true);
    blame.failure().ifPresent(judges::fail);
  }

  /** A lesser violation fails the run only at its end, because it could hide a worse one. */
  private boolean await(BooleanSupplier condition) {
    return judges.await(
        () -> {
          failOnViolation(OracleViolation::blocksRelease);
          writeToAddedNamespace();
          return condition.getAsBoolean();
        },
        Judges.LONGEST_WAIT_SECONDS);
  }

  private void failOnViolation(Predicate<OracleViolation> counts) {
    oracles.violations().all().stream()
        .filter(counts)
        .findFirst()
        .ifPresent(found -> judges.fail(new Failure(Requirement.ORACLES_PASS, found.toString())));
  }

  private boolean isSpecObserved() {
    return cluster.status().observedGeneration() == env.user().cluster().orElseThrow().generation();
  }

  private boolean isStable() {
    return cluster.haveAllJoined() && cluster.remainingMigrations() == 0;
  }

  private boolean hasReachedSpec() {
    return convergence.isConverged()
        && (cluster.isHibernationRequested() || new TrueClusterHealth(env).isHealthy());
  }

  /** The story ends with the failure, although the remaining steps are still called. */
  private void addToStory(Actor actor, String text) {
    if (judges.failure().isEmpty()) {
      log.add(actor, text);
    }
  }

  private List<String> story() {
    return log.entries().stream()
        .map(
            entry ->
                "%5d s  %-10s  %s".formatted(entry.at().toSeconds(), entry.actor(), entry.text()))
        .toList();
  }

  private static String nameOf(Server server) {
    return ClusterUnderTest.name(ClusterUnderTest.podOf(server));
  }
}
