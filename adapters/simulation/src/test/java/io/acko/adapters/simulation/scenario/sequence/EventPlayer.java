package io.acko.adapters.simulation.scenario.sequence;

import io.acko.adapters.simulation.aerospike.data.MigrationRate;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.oracle.AcceptedLosses;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.adapters.simulation.scenario.sequence.Event.Change;
import io.acko.adapters.simulation.scenario.sequence.RecordsJudge.Verdict;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/** Decides which events can happen to the cluster now, and makes them happen. */
final class EventPlayer {
  /** The words with which advice warns that it destroys records. */
  private static final Pattern WARNING =
      Pattern.compile("give up|data loss|loses|is lost|are lost|permanently lost");

  private static final Duration CREATION_TIME = Duration.ofSeconds(40);
  private static final Duration SCALE_UP_TIME = Duration.ofMinutes(2);

  private final SimulationEnvironment env;
  private final ClusterUnderTest cluster;
  private final InitialCluster initial;
  private final RecordsJudge records;
  private Optional<JsonObject> editedSpec = Optional.empty();
  private int size;
  private int ignorablePods;
  private boolean lowWriteLimit;
  private boolean ownMinimum;

  EventPlayer(
      SimulationEnvironment env,
      ClusterUnderTest cluster,
      InitialCluster initial,
      RecordsJudge records) {
    this.env = env;
    this.cluster = cluster;
    this.initial = initial;
    this.records = records;
    this.size = initial.pods();
  }

  /** Applies this spec instead of the initial one. What the user set on advice stays. */
  void apply(JsonObject spec) {
    editedSpec = Optional.of(spec);
    applySpec();
  }

  void createCluster() {
    env.operator().start();
    applySpec();
    // The pods start without the operator, which saves a third of the reconciles of a sequence.
    env.engine().run(Duration.ofSeconds(2));
    env.operator().pause(CREATION_TIME);
    env.engine().run(CREATION_TIME);
  }

  /** Returns whether the user has switched off the protection that the sequences test. */
  boolean hasOwnMinimum() {
    return ownMinimum;
  }

  /** Returns whether a change of this pod is possible and has an effect. */
  boolean canHit(Change change, int pod) {
    boolean isStopped = cluster.stopped().contains(pod);
    return switch (change) {
      case STOP -> cluster.pod(pod).isPresent() && !isStopped;
      case START -> isStopped;
      case CRASH -> cluster.runningServer(pod).isPresent();
      case LOSE_VOLUME, EMPTY_VOLUME -> cluster.hasData(pod);
      case CUT_OFF ->
          cluster.runningServer(pod).filter(Server::isOpen).isPresent()
              && !cluster.isCutOff(pod)
              && cluster.pods().size() > 1;
      case RECONNECT -> cluster.isCutOff(pod);
      default -> false;
    };
  }

  /** Returns whether an action that names no pod is possible and has an effect. */
  boolean canDo(Event.Action action) {
    int replicas = cluster.statefulSet().map(StoredObject::replicas).orElse(0);
    boolean runs = cluster.operatorRuns();
    // An edit has no effect until the operator runs, so it is the same as an edit after its start.
    return switch (action) {
      case Advice advice -> runs && offer(advice).isPresent();
      case Change.ADD_POD -> runs && size + 1 <= ClusterUnderTest.MAX_PODS;
      case Change.ADD_TWO_PODS, Change.ADD_TWO_CRASHING_PODS ->
          runs && size + 2 <= ClusterUnderTest.MAX_PODS;
      case Change.REMOVE_POD -> runs && size > 1;
      case Change.LOWER_WRITE_LIMIT -> runs && !lowWriteLimit && !cluster.serves();
      case Change.DELETE_STATEFUL_SET, Change.SCALE_STATEFUL_SET_TO_ZERO -> replicas > 0;
      case Change.SCALE_STATEFUL_SET_DOWN -> replicas > 1;
      case Change.STOP_OPERATOR -> runs;
      case Change.START_OPERATOR -> !runs;
      case Change _ -> false;
    };
  }

  void play(Event.Action action, List<Integer> pods) {
    env.engine().addTrace("sequence", action.text(), pods.toString());
    switch (action) {
      case Advice advice -> follow(advice, offer(advice).orElseThrow());
      case Change change -> change(change, pods);
    }
  }

  private void change(Change change, List<Integer> pods) {
    switch (change) {
      case STOP -> pods.forEach(this::stop);
      case START -> pods.forEach(pod -> cluster.setStopped(pod, false));
      case CRASH -> pods.forEach(this::crash);
      case LOSE_VOLUME -> replaceVolumes(pods, RecordsJudge.LOST_BY_FAULT);
      case EMPTY_VOLUME -> emptyVolumes(pods);
      case CUT_OFF -> pods.forEach(pod -> cluster.mesh().cutOff(server(pod), Long.MAX_VALUE));
      case RECONNECT -> pods.forEach(pod -> cluster.mesh().reconnect(server(pod)));
      case ADD_POD -> resize(size + 1);
      case ADD_TWO_PODS -> resize(size + 2);
      case ADD_TWO_CRASHING_PODS -> addCrashingPods(List.of(size, size + 1));
      case REMOVE_POD -> resize(size - 1);
      case DELETE_STATEFUL_SET ->
          env.user().delete(Kinds.STATEFUL_SET, ClusterUnderTest.STATEFUL_SET);
      case SCALE_STATEFUL_SET_TO_ZERO -> scaleStatefulSet(0);
      case SCALE_STATEFUL_SET_DOWN ->
          scaleStatefulSet(cluster.statefulSet().orElseThrow().replicas() - 1);
      case STOP_OPERATOR -> env.operator().stop();
      case START_OPERATOR -> env.operator().start();
      case LOWER_WRITE_LIMIT -> {
        lowWriteLimit = true;
        applySpec();
      }
    }
  }

  private Optional<Advice.Offer> offer(Advice advice) {
    return advice.offersIn(cluster.status()).stream()
        .filter(
            offer ->
                switch (advice) {
                  case GIVE_UP_VOLUMES -> !missingVolumes(offer).isEmpty();
                  case LOWER_MINIMUM -> !ownMinimum;
                  default -> true;
                })
        .findFirst();
  }

  /** The user gives up only a volume that is out of reach, or that is known to be empty. */
  private List<Integer> missingVolumes(Advice.Offer offer) {
    return offer.pods().stream()
        .filter(pod -> cluster.stopped().contains(pod) || !cluster.hasData(pod))
        .toList();
  }

  private void follow(Advice advice, Advice.Offer offer) {
    Verdict verdict = Verdict.consentedIf(WARNING.matcher(offer.problem()).find());
    switch (advice) {
      case DELETE_STALE_PVC -> {
        cluster
            .object(Kinds.PVC, offer.match().group(1))
            .ifPresent(pvc -> records.expectErasure(pvc, verdict));
        env.user().delete(Kinds.PVC, offer.match().group(1));
      }
      case DELETE_POD -> env.user().delete(Kinds.POD, offer.match().group(1));
      case GIVE_UP_VOLUMES -> {
        List<Integer> pods = missingVolumes(offer);
        replaceVolumes(pods, verdict);
        pods.forEach(pod -> cluster.setStopped(pod, false));
      }
      case IGNORE_POD -> {
        ignorablePods++;
        applySpec();
      }
      case CONSENT -> consent(offer);
      case LOWER_MINIMUM -> {
        ownMinimum = true;
        records.userSetsMinimum();
        applySpec();
      }
    }
  }

  private void consent(Advice.Offer offer) {
    records.userAccepts(AcceptedLosses.in(offer.match().group(2), StoredAccounts.NAMESPACE));
    JsonObject annotation = JsonObject.of(DataLossOverride.ANNOTATION, offer.match().group(2));
    env.user()
        .edit(
            whole ->
                whole.overlaidBy(
                    JsonObject.of("metadata", JsonObject.of("annotations", annotation))));
  }

  private void stop(int pod) {
    cluster.setStopped(pod, true);
    deletePod(pod);
  }

  private void crash(int pod) {
    StoredObject object = cluster.pod(pod).orElseThrow();
    records.faultKills(pod);
    env.aerospike().kill(object.key());
    env.kubernetes().crash(object.key());
  }

  /** No client writes meanwhile, so only records that a migration has moved can be lost. */
  private void addCrashingPods(List<Integer> pods) {
    resize(size + pods.size());
    env.engine()
        .runUntil(
            () -> pods.stream().allMatch(pod -> cluster.runningServer(pod).isPresent()),
            SCALE_UP_TIME);
    cluster.mesh().setMigrationRate(MigrationRate.immediate());
    BooleanSupplier areFilled =
        () ->
            cluster.remainingMigrations() == 0
                && cluster.servingClusters().stream()
                    .anyMatch(members -> ClusterUnderTest.podsOf(members).containsAll(pods));
    env.engine().runUntil(areFilled::getAsBoolean, SCALE_UP_TIME);
    cluster.mesh().setMigrationRate(SequenceRun.SLOW);
    if (areFilled.getAsBoolean()) {
      pods.forEach(this::crash);
    }
  }

  private void replaceVolumes(List<Integer> pods, Verdict verdict) {
    List<StoredObject> pvcs = pvcsOf(pods);
    pvcs.forEach(pvc -> records.expectErasure(pvc, verdict));
    pvcs.forEach(pvc -> env.user().delete(Kinds.PVC, pvc.key().name()));
    pods.forEach(this::deletePod);
    // Kubernetes removes a PVC a few seconds later, but no server can read it again.
    eraseOnceStopped(pods, pvcs);
  }

  private void emptyVolumes(List<Integer> pods) {
    List<StoredObject> pvcs = pvcsOf(pods);
    pvcs.forEach(pvc -> records.expectErasure(pvc, RecordsJudge.LOST_BY_FAULT));
    // A disk is emptied when its machine stops, which also ends a start script that still waits.
    pods.stream()
        .filter(pod -> cluster.runningServer(pod).isPresent() || cluster.delaysItsServer(pod))
        .forEach(this::deletePod);
    eraseOnceStopped(pods, pvcs);
  }

  private void eraseOnceStopped(List<Integer> pods, List<StoredObject> pvcs) {
    List<Server> servers =
        pods.stream().flatMap(pod -> cluster.runningServer(pod).stream()).toList();
    env.engine()
        .runUntil(() -> servers.stream().noneMatch(Server::isRunning), Duration.ofMinutes(1));
    pvcs.forEach(pvc -> cluster.mesh().wipe(pvc.uid().text()));
  }

  private List<StoredObject> pvcsOf(List<Integer> pods) {
    return pods.stream().flatMap(pod -> cluster.pvc(pod).stream()).toList();
  }

  void deletePod(int pod) {
    records.faultRemoves(pod);
    env.user().delete(Kinds.POD, ClusterUnderTest.name(pod));
  }

  private Server server(int pod) {
    return cluster.runningServer(pod).orElseThrow();
  }

  private void scaleStatefulSet(int replicas) {
    env.kubernetes()
        .store()
        .edit(
            StoreWriter.USER,
            cluster.statefulSet().orElseThrow().key(),
            WriteCondition.ANY,
            set -> set.with("spec", set.map("spec").with("replicas", JsonValue.of(replicas))));
  }

  private void resize(int pods) {
    size = pods;
    applySpec();
  }

  private void applySpec() {
    JsonObject limit =
        lowWriteLimit ? JsonObject.of("stop-writes-used-pct", JsonValue.of(60)) : JsonObject.EMPTY;
    JsonObject spec = editedSpec.orElseGet(() -> initial.spec(size, limit));
    if (ownMinimum) {
      JsonObject service = JsonObject.of("min-cluster-size", JsonValue.of(1));
      spec = spec.overlaidBy(JsonObject.of("aerospikeConfig", JsonObject.of("service", service)));
    }
    if (ignorablePods > 0) {
      JsonObject racks = spec.map("rackConfig");
      spec = spec.with("rackConfig", racks.with("maxIgnorablePods", JsonValue.of(ignorablePods)));
    }
    records.userEditsSpec();
    env.user().spec().override(spec);
    env.user().applySpec();
  }

  /** Describes the user's edits. */
  String state() {
    boolean consents =
        env.user().cluster().orElseThrow().annotation(DataLossOverride.ANNOTATION).isPresent();
    return List.of(size, ignorablePods, lowWriteLimit, ownMinimum, consents).toString();
  }
}
