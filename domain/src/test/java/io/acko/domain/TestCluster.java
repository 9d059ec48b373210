package io.acko.domain;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.disruption.ReconcileDelays;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.tracking.DisruptionStateTracker;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.AppliedSettings;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.KubernetesNodeAddresses;
import io.acko.domain.observation.KubernetesNodeHealth;
import io.acko.domain.observation.MigrationReading;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ObservedRefill;
import io.acko.domain.observation.ObservedRuntimeConfig;
import io.acko.domain.observation.ObservedVolumeInit;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.PodSize;
import io.acko.domain.observation.SchedulingFacts;
import io.acko.domain.observation.SchedulingRoom;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.ServiceState;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.placement.Placements;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteRetries;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.Computation;
import io.acko.domain.policy.ComputationCache;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.preflight.Preflight;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterDefaults;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.dynamicconfig.GetConfigQuery;
import io.acko.domain.state.storage.MetadataStorage;
import io.acko.domain.state.storage.UnusedStorage;
import io.acko.domain.state.topology.PodSpecHash;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.NamespaceHistory;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.StableClusterSnapshot;
import io.acko.domain.status.Store;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A small mutable cluster in which a test controls every observed value. */
public final class TestCluster {
  public static final String KEY = "5EED";

  private static final ReconcilePlanner PLANNER =
      new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT);

  /** The state of one pod. */
  public static final class Pod {
    private final String name;
    private final Making made;
    private String uid;
    private ServerContainerState server = ServerContainerState.READY;
    private boolean terminating;
    private boolean forceDeleted;
    private Optional<PodProblem> problem = Optional.empty();
    private boolean sidecarsReady = true;
    private int runs = 1;
    private boolean reportedMissingData;
    private Optional<String> configHash = Optional.empty();
    private Optional<List<ObservedPod.Mount>> mounts = Optional.empty();
    private Optional<AppliedSettings> changedIn = Optional.empty();
    private Optional<String> withAddresses = Optional.empty();
    private Optional<ObservedVolumeInit> volumes = Optional.empty();
    private Optional<ObservedRefill> refill = Optional.empty();
    private Optional<Instant> creationTime = Optional.empty();
    private Optional<Duration> migrationHold = Optional.empty();
    private boolean gated;
    private boolean satisfied;
    private boolean gateOpen;
    private String machine = "";
    private String templateHash = "t1";
    private final TreeMap<String, String> settings = new TreeMap<>();
    private PodSize size = PodSize.UNKNOWN;
    private boolean timesOut;
    private boolean respondsWhileUnready;
    private Optional<FakeInfoResponses> responses;

    private Pod(String name, Making made, Optional<FakeInfoResponses> answers) {
      this.name = name;
      this.made = made;
      this.uid = "uid-" + name;
      this.responses = answers;
    }

    private Pod copy() {
      Pod copy = new Pod(name, made, responses.map(FakeInfoResponses::copy));
      copy.uid = uid;
      copy.server = server;
      copy.respondsWhileUnready = respondsWhileUnready;
      copy.terminating = terminating;
      copy.forceDeleted = forceDeleted;
      copy.problem = problem;
      copy.sidecarsReady = sidecarsReady;
      copy.runs = runs;
      copy.reportedMissingData = reportedMissingData;
      copy.configHash = configHash;
      copy.mounts = mounts;
      copy.changedIn = changedIn;
      copy.withAddresses = withAddresses;
      copy.volumes = volumes;
      copy.refill = refill;
      copy.migrationHold = migrationHold;
      copy.creationTime = creationTime;
      copy.gated = gated;
      copy.satisfied = satisfied;
      copy.machine = machine;
      copy.size = size;
      copy.templateHash = templateHash;
      copy.settings.putAll(settings);
      return copy;
    }

    public Pod server(ServerContainerState state) {
      server = state;
      return this;
    }

    /** The server responds, but its readiness probe has not succeeded yet. */
    public Pod joining() {
      return server(ServerContainerState.JOINING);
    }

    /** The server responds, but forms no cluster because of its min-cluster-size. */
    public Pod waitingForOtherServers() {
      respondsWhileUnready = true;
      responses().set("partition-generation", "-1");
      return server(ServerContainerState.RUNNING);
    }

    /** The server has restarted, and responds to nothing until it has been in a cluster. */
    public Pod waitingSilently() {
      return restartContainer().timingOut().server(ServerContainerState.RUNNING);
    }

    public Pod down(String why) {
      return failing(PodProblem.ofPod(why, "")).server(ServerContainerState.ENDED);
    }

    public Pod failing(PodProblem why) {
      problem = Optional.of(why);
      return this;
    }

    public Pod withUnreadySidecar() {
      sidecarsReady = false;
      return this;
    }

    /** Sets a runtime configuration value, identified by its set-config prefix. */
    public Pod has(String command, String value) {
      settings.put(command, value);
      if (command.endsWith(";namespace=test;replication-factor=")) {
        responses.ifPresent(facts -> facts.set("namespace/test/replication-factor", value));
      }
      return this;
    }

    public Pod forgets(String command) {
      settings.remove(command);
      return this;
    }

    public String setting(String command) {
      return settings.getOrDefault(command, "");
    }

    /** Restarts the server container. */
    public Pod restartContainer() {
      runs++;
      reportedMissingData = false;
      return this;
    }

    /** Restarts the container as the start script does when it finds no data file. */
    public Pod reportMissingData() {
      restartContainer();
      reportedMissingData = true;
      return this;
    }

    /** Removes the annotation that only this operator's pods have. */
    public Pod createdByAcko() {
      templateHash = "";
      return this;
    }

    public Pod marked(String hash, String process) {
      return marked(hash, new AppliedSettings("", process, List.of()));
    }

    /** Sets the annotations with which the operator records a dynamic change. */
    public Pod marked(String hash, AppliedSettings applied) {
      configHash = Optional.of(hash);
      changedIn = Optional.of(applied);
      return this;
    }

    /** Sets the access address annotation. */
    public Pod withAddresses(String addresses) {
      withAddresses = Optional.of(addresses);
      return this;
    }

    /** Sets the volume initialization state. */
    public Pod waiting(String mark, String order, boolean carriedOut) {
      volumes =
          Optional.of(new ObservedVolumeInit(mark, order, carriedOut, Optional.of(Clusters.NOON)));
      return this;
    }

    /** Sets the state of the init container for a refill. */
    public Pod refill(String command, Optional<String> report) {
      refill = Optional.of(new ObservedRefill(command, report));
      return this;
    }

    /** Adds the readiness gate with the given condition. */
    public Pod gated(boolean opened) {
      gated = true;
      satisfied = opened;
      gateOpen = false;
      return this;
    }

    /** Adds the open readiness gate of a new pod, which has no condition yet. */
    public Pod withOpenGate() {
      gated(false);
      gateOpen = true;
      return this;
    }

    /** Schedules the pod on a Kubernetes node. */
    public Pod on(String node) {
      machine = node;
      return this;
    }

    public Pod sized(PodSize value) {
      size = value;
      return this;
    }

    public Pod createdAt(Instant time) {
      creationTime = Optional.of(time);
      return this;
    }

    public Pod terminating() {
      terminating = true;
      return this;
    }

    public Pod forceDeleted() {
      forceDeleted = true;
      return terminating();
    }

    public Pod mounts(ObservedPod.Mount... all) {
      mounts = Optional.of(List.of(all));
      return this;
    }

    /** Adds the mount by which the operator recognizes the migration agent. */
    public Pod withAgent() {
      List<ObservedPod.Mount> all = new ArrayList<>(mounts.orElse(made.mounts()));
      all.add(
          new ObservedPod.Mount(
              ObjectNames.MIGRATION_HOLD_DIRECTORY, ObjectNames.MIGRATION_HOLD_VOLUME, ""));
      mounts = Optional.of(all);
      return this;
    }

    /** Sets the annotation with the deadline of a hold. */
    public Pod toldToHold(Duration deadline) {
      migrationHold = Optional.of(deadline);
      return this;
    }

    /** Unlike a refused connection, a timeout leaves open whether the server serves clients. */
    public Pod timingOut() {
      unreachable();
      timesOut = true;
      return this;
    }

    public Pod unreachable() {
      timesOut = false;
      responses = Optional.empty();
      return this;
    }

    public boolean isAnswering() {
      return responses.isPresent();
    }

    public FakeInfoResponses responses() {
      return responses.orElseThrow();
    }

    private ObservedPod observed() {
      boolean ready =
          server == ServerContainerState.READY
              && sidecarsReady
              && (satisfied || gateOpen || !gated);
      return TestPod.named(name)
          .uid(new Uid(uid))
          .rack(made.rack())
          .mounts(
              Stream.concat(mounts.orElse(made.mounts()).stream(), Stream.of(Clusters.AGENT_MOUNT))
                  .toList())
          .terminating(terminating)
          .forceDeleted(forceDeleted)
          .revision(
              "rev-" + made.inputs(), made.image(), configHash.orElse(made.config()), made.inputs())
          .templateHash(templateHash)
          .network(
              new ObservedPod.Network(
                  nonEmpty(machine),
                  Optional.of("10.0.0." + (1 + Math.floorMod(name.hashCode(), 250))),
                  Optional.of("192.168.0.1"),
                  3000,
                  Optional.empty(),
                  withAddresses.isPresent(),
                  withAddresses.flatMap(Pod::nonEmpty)))
          .containers(
              new ObservedPod.Containers(
                  server,
                  problem,
                  Optional.of("run-" + runs),
                  changedIn,
                  reportedMissingData,
                  /* hasSurplusScript= */ !templateHash.isEmpty(),
                  /* awaitsResponse= */ !templateHash.isEmpty(),
                  /* hasRoomForAgent= */ true,
                  runs - (reportedMissingData ? 2 : 1)))
          .readiness(
              new ObservedPod.Readiness(
                  ready,
                  ready ? Optional.empty() : Optional.of(Clusters.NOON),
                  gated,
                  satisfied,
                  gateOpen,
                  false))
          .volumes(volumes)
          .refill(refill)
          .migrationHold(migrationHold)
          .creationTime(creationTime)
          .size(size)
          .build();
    }

    private static Optional<String> nonEmpty(String text) {
      return Optional.of(text).filter(value -> !value.isEmpty());
    }
  }

  /** The revision of a pod. */
  private record Making(
      int rack, String image, String config, String inputs, List<ObservedPod.Mount> mounts) {
    static Making of(ClusterSpec spec, int rack) {
      Rack desired =
          spec.racks().stream().filter(one -> one.id() == rack).findFirst().orElse(Rack.IMPLICIT);
      MetadataStorage metadata = MetadataStorage.of(spec, desired, Clusters.resource(spec).names());
      return new Making(
          rack,
          spec.image(),
          ServerConfig.of(spec, desired).hash(new ObjectNames(Clusters.KEY)),
          PodSpecHash.digest(spec, desired),
          List.of(
              new ObservedPod.Mount(
                  metadata.directory(), metadata.location().volume(), metadata.location().path())));
    }
  }

  private final TreeMap<String, Pod> pods = new TreeMap<>();
  private final TreeMap<String, String> annotations = new TreeMap<>();
  private final TreeMap<String, Integer> addPod = new TreeMap<>();
  private Set<ObjectKind> unserved = Set.of();
  private final TreeMap<String, Reading<KubernetesNodeAddresses>> hosts = new TreeMap<>();
  private final TreeMap<String, Integer> replicas = new TreeMap<>();

  /** The replication factor of the running nodes, which may differ from the spec. */
  private int copies;

  private ClusterSpec spec;
  private ClusterStatus status = ClusterStatus.NONE;
  private Map<ObjectRef, ObservedObject> objects = Map.of();
  private long generation = 1;
  private boolean setsSettled = true;
  private boolean deleting;
  private final TreeSet<String> addedFinalizers = new TreeSet<>();
  private UnwatchedResources withUnwatched = UnwatchedResources.NOT_QUERIED;
  private SchedulingRoom schedulingRoom = SchedulingRoom.UNKNOWN;
  private List<BackupResource> backups = List.of();
  private Optional<MigrationReading> migrationReading = Optional.empty();
  private ServiceState service = ServiceState.NONE;
  private Instant now = Clusters.NOON;

  /** Keeps the validations and manifests for the whole test, because they are costly to build. */
  private ComputationCache cache = new ComputationCache();

  private Optional<ReconcileResult> lastResult = Optional.empty();
  private Optional<ClusterDefaults> defaults = Optional.empty();

  private TestCluster(ClusterSpec spec) {
    this(spec, spec.size() > 1 ? 2 : 1);
  }

  private TestCluster(ClusterSpec spec, int copies) {
    this.spec = spec;
    this.copies = copies;
  }

  /** Returns an up-to-date cluster that has been stable for an hour. */
  public static TestCluster stable(ClusterSpec spec) {
    return stable(fresh(spec));
  }

  /** Like the other method, with nodes that report this replication factor. */
  public static TestCluster stable(ClusterSpec spec, int copies) {
    return stable(new TestCluster(withReplicationFactor(spec, copies), copies).started());
  }

  private static TestCluster stable(TestCluster world) {
    TreeMap<String, Uid> names = new TreeMap<>();
    world.pods.forEach((name, pod) -> names.put(name, new Uid(pod.uid)));
    StableClusterSnapshot lastStable =
        new StableClusterSnapshot(KEY, names, Clusters.NOON.minus(Duration.ofHours(1)));
    return world
        .operatorState(
            PersistedOperatorState.EMPTY.withDisruption(state -> state.withStable(lastStable)))
        .withHistoryUpdated();
  }

  /** Records the present pods, containers and PVCs, as a reconcile does before any check. */
  public TestCluster withHistoryUpdated() {
    return operatorState(DisruptionStateTracker.update(observed(), now()).operatorState());
  }

  public static TestCluster stable(int size) {
    return stable(spec(size));
  }

  /** Returns a {@code rackConfig} with one explicit rack. */
  public static JsonObject oneRack() {
    return JsonObject.build()
        .put("racks", JsonArray.of(JsonObject.build().put("id", 1).build()))
        .build();
  }

  /** Returns a spec with replication factor 2, or 1 for a single node. */
  public static ClusterSpec spec(int size) {
    return size > 1 ? Clusters.spec(size) : withReplicationFactor(Clusters.spec(size), 1);
  }

  /** A spec with another replication factor. */
  public static ClusterSpec withReplicationFactor(ClusterSpec spec, int copies) {
    JsonObject config = spec.aerospikeConfig().orElseThrow();
    JsonObject namespace =
        config
            .list("namespaces")
            .maps()
            .getFirst()
            .with("replication-factor", JsonValue.of(copies));
    return ClusterSpec.read(
        spec.document()
            .with("aerospikeConfig", config.with("namespaces", JsonArray.of(namespace))));
  }

  /** Returns a cluster that has never been observed stable. */
  public static TestCluster fresh(ClusterSpec spec) {
    return new TestCluster(spec).started();
  }

  private TestCluster started() {
    rebuild();
    for (RackStatefulSet set : RackTopology.of(observed()).statefulSets()) {
      set.pods().forEach(name -> addPod(name, set.id(), KEY));
    }
    return observedGeneration(1);
  }

  /** Adds an up-to-date pod that is a stable member. */
  public Pod addPod(String name, int rack, String key) {
    int size = Math.max(spec.size(), 1);
    FakeInfoResponses answers = FakeInfoResponses.stable("A" + name.hashCode(), size, key, copies);
    Pod pod = new Pod(name, Making.of(spec, rack), Optional.of(answers));
    int births = addPod.merge(name, 1, Integer::sum);
    pod.uid = births == 1 ? pod.uid : pod.uid + "-" + births;
    pods.put(name, pod);
    return pod;
  }

  public Pod pod(String name) {
    return pods.computeIfAbsent(
        name,
        _ -> {
          throw new IllegalArgumentException(name);
        });
  }

  public List<String> podNames() {
    return List.copyOf(pods.keySet());
  }

  /** Gives the cluster these defaults, as if they had been read from its objects. */
  public TestCluster withDefaults(ClusterDefaults recorded) {
    defaults = Optional.of(recorded);
    return this;
  }

  /** Gives all pods the migration agent. Otherwise they are like those of ACKO. */
  public TestCluster withAgents() {
    pods.values().forEach(Pod::withAgent);
    return this;
  }

  public TestCluster toldToHold(Duration deadline) {
    pods.values().forEach(pod -> pod.toldToHold(deadline));
    return this;
  }

  /** Sets a value in the responses of all nodes that answer. */
  public TestCluster reporting(String fact, String value) {
    pods.values().forEach(pod -> pod.responses.ifPresent(facts -> facts.set(fact, value)));
    return this;
  }

  /** Sets the replication factor that the nodes report after the next {@link #joined}. */
  public TestCluster withCopies(int factor) {
    copies = factor;
    return this;
  }

  public TestCluster without(String name) {
    pods.remove(name);
    return this;
  }

  /** Makes all running nodes report one cluster with this key. */
  public TestCluster joined(String key) {
    long members =
        pods.values().stream().filter(pod -> pod.server == ServerContainerState.READY).count();
    pods.values()
        .forEach(
            pod ->
                pod.responses =
                    Optional.of(
                        FakeInfoResponses.stable(
                            "A" + pod.name.hashCode(), (int) members, key, copies)));
    return this;
  }

  /** Changes the spec and applies it to the StatefulSets. */
  public TestCluster withSpec(ClusterSpec other) {
    spec = other;
    generation++;
    status = Statuses.withObservedGeneration(status, generation);
    rebuild();
    return this;
  }

  /** Changes the spec without applying it. */
  public TestCluster withUnappliedSpec(ClusterSpec other) {
    spec = other;
    generation++;
    status = Statuses.withObservedGeneration(status, generation);
    return this;
  }

  /** Sets the addresses of a pod's Kubernetes node. */
  public TestCluster hosted(String pod, Reading<KubernetesNodeAddresses> host) {
    hosts.put(pod, host);
    return this;
  }

  /** Replaces the backups and restores. */
  public TestCluster withBackups(BackupResource... all) {
    backups = List.of(all);
    return this;
  }

  /** Marks a kind as not installed. */
  public TestCluster unserved(ObjectKind kind) {
    unserved = Set.of(kind);
    return this;
  }

  public TestCluster withObject(ObservedObject object) {
    TreeMap<ObjectRef, ObservedObject> more = new TreeMap<>(objects);
    more.put(object.ref(), object);
    objects = more;
    return this;
  }

  /** Creates the PVCs of all existing pods. */
  public TestCluster withPvcs() {
    for (RackStatefulSet set : RackTopology.of(observed()).statefulSets()) {
      set.pods().forEach(pod -> PvcFixtures.of(set.object(), pod).forEach(this::withObject));
    }
    return operatorState().disruption().lastStable().isPresent() ? withHistoryUpdated() : this;
  }

  public TestCluster withoutObject(ObjectRef ref) {
    TreeMap<ObjectRef, ObservedObject> rest = new TreeMap<>(objects);
    rest.remove(ref);
    objects = rest;
    return this;
  }

  /** Returns the replica count of a StatefulSet. */
  public int replicasOf(String set) {
    return RackTopology.of(observed()).named(set).map(RackStatefulSet::replicas).orElse(0);
  }

  /** Returns the spec with a changed configuration. */
  public static ClusterSpec changed(ClusterSpec spec) {
    JsonObject config = spec.aerospikeConfig().orElseThrow();
    JsonObject service = config.map("service").with("proto-fd-max", JsonValue.of(20_000));
    return ClusterSpec.read(
        spec.document().with("aerospikeConfig", config.with("service", service)));
  }

  /** Returns an independent copy. */
  public TestCluster copy() {
    TestCluster copy = new TestCluster(spec, copies);
    pods.forEach((name, pod) -> copy.pods.put(name, pod.copy()));
    copy.annotations.putAll(annotations);
    copy.addPod.putAll(addPod);
    copy.replicas.putAll(replicas);
    copy.status = status;
    copy.objects = objects;
    copy.generation = generation;
    copy.setsSettled = setsSettled;
    copy.deleting = deleting;
    copy.addedFinalizers.addAll(addedFinalizers);
    copy.withUnwatched = withUnwatched;
    copy.schedulingRoom = schedulingRoom;
    copy.backups = backups;
    copy.now = now;
    copy.defaults = defaults;
    copy.cache = cache.next();
    return copy;
  }

  /** Rebuilds the StatefulSets from the spec, keeping earlier scale-downs and the PDB. */
  private void rebuild() {
    ObservedCluster bare =
        ObservedCluster.of(resource(), new TreeMap<>(objects), List.of(), Map.of());
    List<WriteStep> steps =
        plan(withPassedPreflights(bare, cache), Clusters.NOON).plan().steps().stream()
            .filter(step -> !isBudgetThatIsThere(step))
            .toList();
    objects = Clusters.after(bare, steps).objects();
  }

  private boolean isBudgetThatIsThere(WriteStep step) {
    return step instanceof WriteStep.Apply
        && step.target().kind() == ObjectKind.POD_DISRUPTION_BUDGET
        && objects.containsKey(step.target());
  }

  public TestCluster replicas(String set, int count) {
    replicas.put(set, count);
    return this;
  }

  /** Lowers the replica count as the operator does, whose stable snapshot then lacks that pod. */
  public TestCluster scaledDownTo(String set, int count) {
    StableClusterSnapshot before = operatorState().disruption().lastStable().orElseThrow();
    SortedMap<String, Uid> members = new TreeMap<>(before.pods());
    members.remove(set + "-" + count);
    StableClusterSnapshot after =
        new StableClusterSnapshot(
            before.clusterKey(), members, before.since(), before.replicas(), before.containers());
    SortedMap<String, NamespaceHistory> namespaces = new TreeMap<>();
    before
        .replicas()
        .forEach(
            (name, copies) -> {
              SortedMap<String, Store> stores =
                  new TreeMap<>(safety().records().of(name).orElseThrow().history().stores());
              stores.keySet().retainAll(members.keySet());
              Placements placements = Placements.of(List.copyOf(members.keySet()), copies);
              namespaces.put(
                  name,
                  new NamespaceHistory(before.clusterKey(), before.since(), placements, stores));
            });
    return replicas(set, count)
        .operatorState(
            operatorState()
                .withDisruption(state -> state.withStable(after).withNamespaces(namespaces)));
  }

  public TestCluster annotate(String name, String value) {
    annotations.put(name, value);
    return this;
  }

  /** Accepts data loss in these namespaces for the current change. */
  public TestCluster allowDataLoss(String... namespaces) {
    return accept(Loss.RECORDS, namespaces);
  }

  /** Accepts one kind of loss in these namespaces for the current change, and nothing else. */
  public TestCluster accept(Loss loss, String... namespaces) {
    String id = DataLossOverride.of(observed().resource()).changeId();
    List<String> entries =
        Stream.of(namespaces).flatMap(name -> loss.entries(name).stream()).toList();
    return annotate(DataLossOverride.ANNOTATION, DataLossOverride.value(entries, id));
  }

  /** Runs the command with which a message offers to accept a loss. */
  public TestCluster acceptOffer(String message) {
    Matcher offer = Pattern.compile("allow-data-loss=([^@]+@[0-9a-f]+)").matcher(message);
    if (!offer.find()) {
      throw new AssertionError("no offer in: " + message);
    }
    return annotate(DataLossOverride.ANNOTATION, offer.group(1));
  }

  public TestCluster operatorState(PersistedOperatorState storedState) {
    status = Statuses.withOperatorState(status, storedState);
    return this;
  }

  public TestCluster status(ClusterStatus other) {
    status = other;
    return this;
  }

  public ClusterStatus status() {
    return status;
  }

  public PersistedOperatorState operatorState() {
    return status.operatorState();
  }

  public TestCluster observedGeneration(long seen) {
    status = Statuses.withObservedGeneration(status, seen);
    return this;
  }

  /** Sets the deletion timestamp, and adds these finalizers. */
  public TestCluster deleting(String... finalizers) {
    addedFinalizers.addAll(List.of(finalizers));
    deleting = true;
    return this;
  }

  /** Sets the unwatched resources. */
  public TestCluster withUnwatched(UnwatchedResources found) {
    withUnwatched = found;
    return this;
  }

  /** Sets what the operator reads about these Kubernetes nodes. It reads no other node. */
  public TestCluster withNodeState(KubernetesNodeHealth.State state, String... nodes) {
    TreeMap<String, Reading<KubernetesNodeHealth>> health = new TreeMap<>();
    for (String node : nodes) {
      health.put(
          node,
          new Reading.Known<>(new KubernetesNodeHealth(node, state, Optional.of(now), false)));
    }
    return withUnwatched(
        new UnwatchedResources(
            new TreeMap<>(),
            new Reading.Unknown<>("not queried"),
            new TreeMap<>(),
            Map.of(),
            new Reading.Unknown<>("not queried"),
            health,
            new TreeMap<>()));
  }

  /** Sets the schedulable Kubernetes nodes and the nodes that can access each volume. */
  public TestCluster withKubernetesNodes(Set<String> open, Map<String, Set<String>> reach) {
    return withKubernetesNodes(open, Set.of(), reach);
  }

  /** Like the other method, with a taint on some of the nodes. */
  public TestCluster withKubernetesNodes(
      Set<String> open, Set<String> tainted, Map<String, Set<String>> reach) {
    TreeMap<String, Reading<SortedSet<String>>> reached = new TreeMap<>();
    reach.forEach((volume, from) -> reached.put(volume, new Reading.Known<>(new TreeSet<>(from))));
    List<JsonObject> nodes =
        new TreeSet<>(open).stream().map(name -> emptyNode(name, tainted.contains(name))).toList();
    Map<String, List<JsonObject>> inspected = new TreeMap<>();
    open.forEach(node -> inspected.put(node, List.of()));
    SchedulingFacts facts = new SchedulingFacts(nodes, Map.of(), inspected, Set.of(), List.of());
    return withUnwatched(
        new UnwatchedResources(
            new TreeMap<>(),
            new Reading.Known<>(new TreeSet<>(open)),
            reached,
            Map.of(),
            new Reading.Unknown<>("not queried"),
            new TreeMap<>(),
            new TreeMap<>(),
            Optional.of(new Reading.Known<>(facts))));
  }

  private static JsonObject emptyNode(String name, boolean tainted) {
    JsonObject taints =
        tainted ? Doc.of("{taints: [{key: control-plane, effect: NoSchedule}]}") : JsonObject.EMPTY;
    return JsonObject.of("spec", taints)
        .with(
            "metadata",
            JsonObject.of("name", name).with("labels", JsonObject.of(Rack.HOSTNAME_LABEL, name)))
        .with(
            "status",
            JsonObject.of(
                "allocatable",
                JsonObject.ofTexts(Map.of("pods", "110", "cpu", "64", "memory", "1Ti"))));
  }

  /** Lets the operator see that the Kubernetes nodes have room for this many pods. */
  public TestCluster withRoomFor(int podCount, double spareMemoryBytes) {
    List<Integer> unplaced =
        IntStream.rangeClosed(podCount + 1, ClusterSpec.MAX_SIZE).boxed().toList();
    schedulingRoom = new SchedulingRoom(unplaced, spareMemoryBytes, Optional.of(now));
    return this;
  }

  public TestCluster withUnobservedStatefulSets() {
    setsSettled = false;
    return this;
  }

  public TestCluster later(Duration time) {
    now = now.plus(time);
    return this;
  }

  public Instant now() {
    return now;
  }

  public ClusterSpec spec() {
    return spec;
  }

  private ClusterResource resource() {
    ClusterResource alive = Clusters.resource(spec, generation, status, annotations);
    TreeSet<String> finalizers = new TreeSet<>(alive.finalizers());
    finalizers.addAll(addedFinalizers);
    ClusterResource resource =
        new ClusterResource(
            alive.key(),
            alive.uid(),
            alive.version(),
            generation,
            deleting,
            finalizers,
            alive.annotations(),
            spec,
            status);
    return defaults.map(resource::withDefaults).orElse(resource);
  }

  /**
   * Runs one reconcile in which all steps succeed, and stores its status. The test must simulate
   * the effects on pods.
   */
  public ReconcileDecision reconcile() {
    return reconcile(new StepOutcome.Done(new ResourceVersion("900")));
  }

  /** Runs one reconcile in which every step has this outcome. */
  public ReconcileDecision reconcile(StepOutcome outcome) {
    ObservedCluster observed = observed();
    ReconcileDecision decision = plan(observed, now);
    List<StepOutcome> outcomes =
        decision.plan().steps().stream().limit(1).map(_ -> outcome).toList();
    if (outcome instanceof StepOutcome.Done) {
      outcomes = decision.plan().steps().stream().map(_ -> outcome).toList();
    }
    if (outcome instanceof StepOutcome.Done) {
      objects = Clusters.after(observed, decision.plan().steps()).objects();
      // Applying a StatefulSet also sets its replica count.
      decision.plan().steps().stream()
          .filter(WriteStep.Apply.class::isInstance)
          .forEach(step -> replicas.remove(step.target().name()));
    }
    lastResult = Optional.of(PLANNER.complete(decision, outcomes, now, cache));
    lastResult.get().status().ifPresent(this::status);
    SafeAdvice.check(lastResult.get());
    return decision;
  }

  private ReconcileDecision plan(ObservedCluster observed, Instant time) {
    return PLANNER.plan(observed, time, cache, WriteRetries.NONE);
  }

  /** Returns the result of the last reconcile. */
  public ReconcileResult lastResult() {
    return lastResult.orElseThrow();
  }

  public ComputationCache cache() {
    return cache;
  }

  public SafetyContext safety() {
    return SafetyContext.of(observed(), operatorState(), now);
  }

  public ReconcileContext context() {
    return new ReconcileContext(observed(), now, ReconcileDelays.DEFAULT, cache);
  }

  /** Returns what the operator observes. */
  public ObservedCluster observed() {
    List<ObservedPod> seen = new ArrayList<>();
    pods.values().forEach(pod -> seen.add(pod.observed()));
    Duration up = Duration.between(Clusters.NOON.minus(Duration.ofHours(2)), now);
    long asked = seen.stream().filter(ObservedPod::isServerStarted).count();
    TreeMap<String, Reading<AerospikeNodeInfo>> nodes = new TreeMap<>();
    for (ObservedPod pod : seen) {
      if (pods.get(pod.name()).timesOut) {
        nodes.put(pod.name(), new Reading.Unknown<>("no response within 2000 ms"));
      } else if (pod.isServerReady()
          || pods.get(pod.name()).respondsWhileUnready
          || (pod.isRestartingAgain() && !pods.get(pod.name()).isAnswering())) {
        nodes.put(
            pod.name(),
            pods.get(pod.name())
                .responses
                .<Reading<AerospikeNodeInfo>>map(
                    facts -> new Reading.Known<>(facts.observed((int) asked, up)))
                .orElseGet(() -> new Reading.Unknown<>("connection refused")));
      }
    }
    TreeMap<ObjectRef, ObservedObject> all = new TreeMap<>();
    objects.forEach((ref, object) -> all.put(ref, adjusted(object)));
    ObservedCluster view =
        ObservedCluster.of(resource(), all, seen, Map.of())
            .withNodes(nodes)
            .withServiceSince(service, now)
            .withMigrationsSince(migrationReading, now)
            .withUnserved(unserved)
            .withHosts(hosts)
            .withBackups(backups)
            .withUnwatched(withUnwatched)
            .withSchedulingRoom(schedulingRoom);
    service = view.aerospike().service();
    migrationReading = view.aerospike().migrationReading();
    return withPassedPreflights(
        GetConfigQuery.of(view).map(some -> view.withSettings(reported(some))).orElse(view), cache);
  }

  /** The preflight of a valid spec passes at once, unless a test replaces these pods. */
  public static ObservedCluster withPassedPreflights(ObservedCluster view) {
    return withPassedPreflights(view, new ComputationCache());
  }

  private static ObservedCluster withPassedPreflights(
      ObservedCluster view, ComputationCache cache) {
    Computation.Validation validation =
        new Computation.Validation(
            view.resource().withoutObservedState(), UnusedStorage.racks(view));
    return view.withPreflightPods(
        Preflight.of(view, cache).stream()
            .filter(_ -> cache.get(validation).errors(true).isEmpty())
            .map(one -> TestPod.named(one.name()).build())
            .toList());
  }

  /** Returns the runtime configuration values that the test has set. */
  private ObservedRuntimeConfig reported(GetConfigQuery asked) {
    TreeMap<String, SortedMap<String, Reading<String>>> all = new TreeMap<>();
    for (AerospikeEndpoint node : asked.nodes()) {
      TreeMap<String, Reading<String>> values = new TreeMap<>();
      pods.get(node.pod())
          .settings
          .forEach((command, value) -> values.put(command, new Reading.Known<>(value)));
      all.put(node.pod(), values);
    }
    return new ObservedRuntimeConfig(all);
  }

  private ObservedObject adjusted(ObservedObject object) {
    JsonObject body = object.body();
    Integer count = replicas.get(object.ref().name());
    if (count != null) {
      body = body.with("spec", body.map("spec").with("replicas", JsonValue.of(count)));
    }
    if (body.get("status").isPresent()) {
      body =
          body.with("metadata", body.map("metadata").with("generation", JsonValue.of(2)))
              .with(
                  "status",
                  body.map("status").with("observedGeneration", JsonValue.of(setsSettled ? 2 : 1)));
    }
    return new ObservedObject(
        object.ref(), object.uid(), object.version(), object.owner(), object.terminating(), body);
  }

  /** Forgets the counters of the servers, as a new operator process does. */
  public void forgetReadings() {
    migrationReading = Optional.empty();
    service = ServiceState.NONE;
  }
}
