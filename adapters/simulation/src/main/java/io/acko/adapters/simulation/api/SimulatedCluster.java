package io.acko.adapters.simulation.api;

import com.google.inject.Module;
import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.adapters.crd.mapping.JsonPatches;
import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.adapters.simulation.oracle.OracleViolation;
import io.acko.adapters.simulation.scenario.BulkFill;
import io.acko.adapters.simulation.scenario.ClientLoad;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.adapters.simulation.scenario.TrueClusterHealth;
import io.acko.adapters.simulation.scenario.driver.FieldEdit;
import io.acko.adapters.simulation.scenario.script.QuiescenceCheck;
import io.acko.adapters.simulation.scenario.script.Script;
import io.acko.adapters.simulation.scenario.script.ScriptAction;
import io.acko.adapters.simulation.scenario.timeline.EventLog.Actor;
import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.domain.api.Provisional;
import io.acko.domain.api.PublicApi;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An AerospikeCluster under the real operator, on simulated Kubernetes and Aerospike.
 *
 * {@snippet :
 * @SimulationTest
 * class UpgradeTest {
 *   final SimulatedCluster cluster = SimulatedCluster.fromResource("/cluster.yaml");
 *
 *   @Test
 *   void upgradeLosesNoRecord() {
 *     cluster.start().fill(0.5).startTraffic();
 *     cluster.setImage("aerospike:ce-8.1.2.6").awaitReady();
 *     assertEquals(0, cluster.records().lost());
 *   }
 * }
 * }
 *
 * <p>Time is virtual, and passes only in {@link #start}, {@link #advance} and the {@code await}
 * methods. The same calls with the same seed give the same run.
 *
 * <p>While time passes, the simulator checks the operator's invariants, for example that it never
 * stops the last replica of a record. A violation, a lost record or a timeout is an {@link
 * AssertionError} that carries the timeline and the seed. {@link SimulationTest} or {@link #run}
 * adds the timeline and the seed to the failures of your own assertions, and checks the invariants
 * and the records once more at the end of the test.
 *
 * <p>An instance is not thread-safe, but separate instances can run in parallel.
 */
@PublicApi
public class SimulatedCluster {
  private static final Duration INDEFINITELY = Duration.ofDays(10_000);

  private final ClusterKey key;
  private final ClusterSimulation.Settings settings = new ClusterSimulation.Settings();
  private final Set<String> acceptedLosses = new TreeSet<>();
  private ClusterManifest manifest;
  private boolean webhook = true;
  private Duration timeout = Duration.ofHours(4);
  private @Nullable ClusterSimulation simulation;

  SimulatedCluster(ClusterManifest manifest) {
    this.manifest = manifest;
    this.key = manifest.key();
  }

  /**
   * Reads a manifest with one AerospikeCluster and the templates that it uses. Other resources are
   * ignored.
   *
   * @throws IllegalArgumentException if the file is unreadable or does not have exactly one cluster
   */
  public static SimulatedCluster fromFile(Path file) {
    return new SimulatedCluster(ClusterManifest.read(file));
  }

  /** Like {@link #fromFile}, for a path from the root of the class path. */
  public static SimulatedCluster fromResource(String name) {
    try (InputStream yaml =
        SimulatedCluster.class.getResourceAsStream(name.startsWith("/") ? name : "/" + name)) {
      if (yaml == null) {
        throw new IllegalArgumentException(name + " is not on the class path");
      }
      return new SimulatedCluster(
          ClusterManifest.parse(name, new String(yaml.readAllBytes(), StandardCharsets.UTF_8)));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Like {@link #fromFile}, for the text of a manifest. */
  public static SimulatedCluster fromYaml(String yaml) {
    return new SimulatedCluster(ClusterManifest.parse("manifest", yaml));
  }

  // Settings

  /** Sets the seed of all random delays and choices, before the start. The default is 1. */
  public SimulatedCluster withSeed(long seed) {
    settings().seed = seed;
    return this;
  }

  /**
   * Sets the number of Kubernetes nodes, before the start. They are named {@code host-a}, {@code
   * host-b} and so on. The default is 9. Each pod needs its own node, unless the spec says
   * otherwise or there is only one node, which then also is the control plane.
   */
  public SimulatedCluster withNodes(int count) {
    require(
        count >= 1 && count <= Script.MAX_NODES,
        "count is " + count + "; use 1 to " + Script.MAX_NODES);
    settings().nodes = count;
    return this;
  }

  /**
   * Sets how long one server needs to send all its partitions, before the start. The default is a
   * few seconds, as in an almost empty cluster. {@link #fill} does not change this time.
   */
  public SimulatedCluster withMigrationTime(Duration time) {
    require(time.isPositive(), "time is " + time + "; it must be positive");
    settings().servers = MeshSettings.migratingIn(time);
    return this;
  }

  /**
   * Replaces adapters of the operator with the bindings of a Guice module, before the start. The
   * module is installed again whenever the operator restarts, and can inject the simulated adapter
   * with {@link io.acko.adapters.wiring.BuiltIn}. The start fails if the module binds a port that
   * the simulated operator does not call, or a part of the operator that is not a port.
   */
  public SimulatedCluster with(Module module) {
    settings().modules.add(module);
    return this;
  }

  /**
   * From now on, stores a spec that the validating webhook would reject, so that the operator has
   * to deal with it. The CRD schema still applies.
   */
  public SimulatedCluster withoutWebhook() {
    webhook = false;
    return this;
  }

  /** Sets the virtual time after which a wait fails. The default is four hours. */
  public SimulatedCluster withTimeout(Duration limit) {
    require(limit.isPositive(), "limit is " + limit + "; it must be positive");
    timeout = limit;
    return this;
  }

  // Start and data

  /** Calls {@link #create} and {@link #awaitReady}. */
  public SimulatedCluster start() {
    return create().awaitReady();
  }

  /**
   * Starts the operator and applies the manifest, without waiting.
   *
   * @throws IllegalArgumentException with the errors that {@code acko validate} reports
   */
  public SimulatedCluster create() {
    env().operator().start();
    return apply(manifest, "creates the cluster");
  }

  /**
   * Writes this many new records to each namespace. Each record is stored and checked for loss, so
   * write a few thousand at most. Use {@link #fill} to simulate a large amount of data.
   */
  public SimulatedCluster writeRecords(int count) {
    require(count >= 0, "count is " + count + "; it must not be negative");
    requireServers();
    log(Actor.USER, "writes " + count + " records");
    simulation().clients().forEach(client -> client.add(count));
    return this;
  }

  /**
   * Deletes this many records of {@link #writeRecords} in each namespace, the newest first. {@link
   * #deletes} counts those that return. Only a record that a server has flushed can return from its
   * files, so let two seconds pass after the write.
   *
   * @throws IllegalArgumentException if fewer records remain
   */
  public SimulatedCluster deleteRecords(int count) {
    requireServers();
    int most = simulation().clients().stream().mapToInt(ClientLoad::deletable).min().orElse(0);
    require(
        count >= 0 && count <= most,
        "count is " + count + "; use 0 to " + most + ", or call writeRecords first");
    log(Actor.USER, "deletes " + count + " records");
    simulation().clients().forEach(client -> client.delete(count));
    return this;
  }

  /**
   * Fills the storage of each namespace of a ready cluster. The records have a TTL, and take two
   * minutes to load from disk. They count for capacity, but are not in {@link #records}.
   *
   * @param fraction the used part of the storage of each server, from 0 to 1
   */
  public SimulatedCluster fill(double fraction) {
    require(
        fraction > 0 && fraction <= 1,
        "fraction is " + fraction + "; use a value above 0 and up to 1");
    if (!new TrueClusterHealth(env()).isHealthy()) {
      throw new IllegalStateException(
          "fill needs a ready cluster; call start() or awaitReady() first");
    }
    int percent = (int) Math.round(100 * fraction);
    log(Actor.USER, "fills the storage to " + percent + "%");
    BulkFill.to(env(), percent);
    return this;
  }

  /** Starts a client for each namespace that inserts and updates records until the test ends. */
  public SimulatedCluster startTraffic() {
    requireServers();
    log(Actor.USER, "starts the clients");
    simulation().clients().forEach(ClientLoad::begin);
    return this;
  }

  // Changes

  /**
   * Replaces the manifest with another one for the same cluster.
   *
   * @throws IllegalArgumentException if the webhook or the CRD schema rejects the change
   */
  public SimulatedCluster apply(Path file) {
    ClusterManifest next = ClusterManifest.read(file);
    require(
        next.key().equals(key),
        file + " defines the cluster " + next.key() + "; rename it to " + key);
    return apply(next, "applies " + file);
  }

  /**
   * Changes the cluster with a merge patch in YAML or JSON, such as {@code spec: {size: 4}}. As
   * with {@code kubectl patch --type merge}, null removes a field and a list is replaced.
   *
   * @throws IllegalArgumentException if the webhook or the CRD schema rejects the change
   */
  public SimulatedCluster patch(String patch) {
    List<ParsedResource> documents = ClusterManifest.documents("patch", patch);
    require(
        documents.size() == 1,
        "the patch has " + documents.size() + " documents; use one, such as spec: {size: 4}");
    JsonObject changes = documents.getFirst().object();
    return edit(
        cluster -> JsonPatches.merge(cluster, changes), "patches " + JsonPrinter.print(changes));
  }

  /**
   * Sets one field, such as {@code spec.aerospikeConfig.namespaces[0].replication-factor}.
   *
   * @param value a string, number, boolean, list or map; null removes the field
   * @throws IllegalArgumentException if the webhook or the CRD schema rejects the change
   */
  public SimulatedCluster set(String path, @Nullable Object value) {
    return edit(
        new FieldEdit(path, JsonConverter.read(value))::applyTo, "sets " + path + " to " + value);
  }

  /** Sets {@code spec.image}. */
  public SimulatedCluster setImage(String image) {
    return set("spec.image", image);
  }

  /** Sets {@code spec.size}. */
  public SimulatedCluster setSize(int pods) {
    return set("spec.size", pods);
  }

  /** Sets the force-reconcile annotation, as {@code acko force-reconcile} does. */
  public SimulatedCluster forceRetry() {
    return perform(new ScriptAction.Force());
  }

  /**
   * If a change would lose data, the operator may wait for the user's consent. This method gives
   * that consent for the current change. From now on, lost records of these namespaces do not fail
   * the test, whatever the cause.
   */
  public SimulatedCluster acceptDataLoss(String... namespaces) {
    log(Actor.USER, "accepts data loss in " + List.of(namespaces));
    acceptedLosses.addAll(List.of(namespaces));
    simulation().consentToLossOf(List.of(namespaces));
    return this;
  }

  // Faults

  /**
   * Rejects the operator's writes until {@link #restoreApi}.
   *
   * @param httpStatus 403, 409, 422, 429, 500, 503 or 504
   * @param kinds such as {@code StatefulSet}. If no kind is given, all writes fail, so that the
   *     status does not change either.
   */
  public SimulatedCluster failApiWrites(int httpStatus, String... kinds) {
    List<String> known =
        Stream.concat(Stream.of(ObjectKind.values()).map(ObjectKind::kind), Stream.of(Kinds.EVENT))
            .toList();
    for (String kind : kinds) {
      require(
          known.contains(kind),
          "'" + kind + "' is not a kind that the operator writes; use one of " + known);
    }
    String text =
        "the API server responds with "
            + httpStatus
            + " to writes of "
            + (kinds.length == 0 ? "all objects" : String.join(", ", kinds));
    return perform(
        new ScriptAction.ApiErrors(text, apiFault(httpStatus), INDEFINITELY, List.of(kinds)));
  }

  /** Ends every fault of {@link #failApiWrites}. */
  public SimulatedCluster restoreApi() {
    simulation().actions.endApiFaults();
    return this;
  }

  /** Kills a pod's server. The kubelet restarts it. */
  public SimulatedCluster crashPod(String pod) {
    return perform(new ScriptAction.Crash(pod));
  }

  /** Deletes a pod, regardless of the PodDisruptionBudget. */
  public SimulatedCluster deletePod(String pod) {
    return perform(new ScriptAction.Delete(pod));
  }

  /**
   * Cuts a pod's server off from the other servers for some time. Clients and the operator still
   * reach it.
   */
  public SimulatedCluster isolatePod(String pod, Duration time) {
    require(time.isPositive(), "time is " + time + "; it must be positive");
    Server server =
        env()
            .aerospike()
            .server(ObjectKey.of(key).sibling(Kinds.POD, pod))
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "'"
                            + pod
                            + "' is not a pod with a running server; pods: "
                            + pods().stream().map(Pod::name).toList()));
    log(Actor.FAULT, pod + " is cut off from the other servers for " + time.toSeconds() + " s");
    env().aerospike().mesh().cutOff(server, env().engine().now().plus(time).toEpochMilli());
    return this;
  }

  /**
   * Cordons a Kubernetes node and evicts its pods as soon as the PodDisruptionBudget allows.
   *
   * @param nodeOrPod the name of the node, or of a pod on it
   */
  public SimulatedCluster drainNode(String nodeOrPod) {
    return perform(new ScriptAction.Drain(nodeOrPod));
  }

  /**
   * Shuts a Kubernetes node down without warning, with all its pods.
   *
   * @param nodeOrPod the name of the node, or of a pod on it
   */
  public SimulatedCluster failNode(String nodeOrPod) {
    return perform(new ScriptAction.FailNode(nodeOrPod));
  }

  /**
   * Makes a Kubernetes node schedulable again.
   *
   * @param nodeOrPod the name with which it was drained or failed
   */
  public SimulatedCluster restoreNode(String nodeOrPod) {
    return perform(new ScriptAction.RestoreNode(nodeOrPod));
  }

  /** Kills the operator. It restarts after three seconds. */
  public SimulatedCluster crashOperator() {
    log(Actor.FAULT, "the operator crashes and restarts");
    return perform(new ScriptAction.OperatorCrash());
  }

  /** Kills the operator until {@link #startOperator}. */
  public SimulatedCluster stopOperator() {
    log(Actor.FAULT, "the operator stops");
    env().operator().stop();
    return this;
  }

  /** Starts the operator, unless it is running. */
  public SimulatedCluster startOperator() {
    log(Actor.USER, "starts the operator");
    env().operator().start();
    return this;
  }

  // Time

  /** Lets virtual time pass. */
  public SimulatedCluster advance(Duration time) {
    require(!time.isNegative(), "time is " + time + "; it must not be negative");
    runUntil(() -> false, time);
    return this;
  }

  /**
   * Lets time pass until a condition holds, such as {@code () -> cluster.breaker().open()}. It is
   * evaluated after every simulated event.
   */
  public SimulatedCluster await(BooleanSupplier condition) {
    if (!runUntil(condition, timeout)) {
      throw failure(
          "the condition did not hold within "
              + timeout
              + "; the status says: "
              + status().phaseReason());
    }
    return this;
  }

  /**
   * Lets time pass until the operator has applied the current spec, no fault or drain is active,
   * and the servers are stable or hibernated. Then checks that no record is lost.
   */
  public SimulatedCluster awaitReady() {
    QuiescenceCheck check = simulation().actions.quiescence();
    if (!runUntil(() -> check.isQuiescent() || check.isHibernated(), timeout)) {
      throw failure("the cluster was not ready within " + timeout + ": " + check.pendingWork());
    }
    requireNoLoss();
    return this;
  }

  /**
   * Requests a run of the use case {@code ReconcileCluster}, lets time pass until it has ended, and
   * returns its result. A run that ends before it has planned, or whose cache does not yet show
   * your last change, does not count. The report therefore always has a decision.
   *
   * @throws IllegalStateException if the operator is not running or the cluster does not exist
   */
  @Provisional
  public ReconcileRunResult reconcile() {
    Optional<StoredObject> stored = env().user().cluster();
    if (stored.isEmpty()) {
      throw new IllegalStateException("the cluster does not exist; call start() first");
    }
    if (!env().operator().isAlive()) {
      throw new IllegalStateException("the operator is not running; call startOperator() first");
    }
    NextReconcile next = new NextReconcile(stored.get().resourceVersion());
    env().operator().addListener(next);
    env().operator().enqueue(key);
    runUntil(() -> next.result().isPresent(), timeout);
    return next.result().orElseThrow(() -> failure("no reconcile made a plan within " + timeout));
  }

  // Observations

  /** Returns the circuit breaker. */
  public Breaker breaker() {
    ClusterStatus status = status();
    return new Breaker(
        status.breaker().opening().isPresent(),
        status.failedReconcileCount(),
        condition(ConditionType.CIRCUIT_BREAKER_OPEN).map(Condition::reason).orElse(""),
        status.breaker().message());
  }

  /**
   * Returns {@code status.phase}, which is {@code IN_PROGRESS} until the operator first sets it.
   */
  public ClusterPhase phase() {
    return status().phase().orElse(ClusterPhase.IN_PROGRESS);
  }

  /** Returns a condition of the status; empty if the status does not have it. */
  public Optional<Condition> condition(ConditionType type) {
    return status().condition(type);
  }

  /** Returns whether the status has this condition with the value {@code True}. */
  public boolean isTrue(ConditionType type) {
    return status().trueCondition(type).isPresent();
  }

  /** Returns the operator's events, the oldest first. */
  public List<Event> events() {
    return List.copyOf(simulation().events);
  }

  /** Returns the operator's events with this reason, the oldest first. */
  public List<Event> events(String reason) {
    return simulation().events.stream().filter(event -> event.reason().equals(reason)).toList();
  }

  /** Returns the pods that exist now, sorted by name. */
  public List<Pod> pods() {
    return env().user().pods().stream().map(SimulatedCluster::pod).toList();
  }

  /** Reads back what {@link #writeRecords} and {@link #startTraffic} have written. */
  public Records records() {
    Collection<ClientLoad> clients = simulation().clients();
    return new Records(
        clients.stream().mapToLong(load -> load.client().acknowledged()).sum(),
        clients.stream().mapToLong(load -> load.lostPermanently().size()).sum(),
        clients.stream().mapToLong(load -> load.attempted() - load.acknowledged()).sum());
  }

  /**
   * Tries to read the records that {@link #deleteRecords} has deleted. A record that has returned
   * does not fail the test by itself. Call {@link #awaitReady} first, because a record that no
   * server can serve does not count.
   */
  public Deletes deletes() {
    Collection<ClientLoad> clients = simulation().clients();
    return new Deletes(
        clients.stream().mapToLong(ClientLoad::deleted).sum(),
        clients.stream().mapToLong(ClientLoad::returned).sum());
  }

  /** Returns how many writes the operator has sent to the API server, including failed ones. */
  public long apiWrites() {
    return env().kubernetes().api().calls();
  }

  /** Returns the virtual time since the start. */
  public Duration elapsed() {
    return env().engine().clock().elapsed();
  }

  /** Returns what has happened so far, one line for each entry. */
  public List<String> timeline() {
    return simulation().log.entries().stream().map(Timeline::line).toList();
  }

  /**
   * Runs a test with this cluster and then the final checks, as {@link SimulationTest} does for a
   * field. Use it with another test framework, or for several clusters in one test.
   */
  public void run(Consumer<SimulatedCluster> test) {
    try {
      test.accept(this);
    } catch (RuntimeException | AssertionError failure) {
      explain(failure);
      throw failure;
    }
    verify();
  }

  /**
   * Checks at the end of a test that no invariant was violated and no record was lost without
   * consent.
   */
  void verify() {
    if (simulation == null) {
      return;
    }
    simulation.oracles.endedInAnyState();
    requireNoViolation();
    requireNoLoss();
  }

  /** Attaches the timeline to a failure, unless it has one. */
  void explain(Throwable failure) {
    if (simulation != null
        && Stream.of(failure.getSuppressed()).noneMatch(Timeline.class::isInstance)) {
      failure.addSuppressed(new Timeline(settings.seed, timeline()));
    }
  }

  /** Returns the violations that fail the test. */
  List<OracleViolation> unexpectedViolations() {
    return simulation().oracles.violations().all();
  }

  ClusterSimulation.Settings settings() {
    if (simulation != null) {
      throw new IllegalStateException(
          "the simulation has started; call this method before start()");
    }
    return settings;
  }

  ClusterSimulation simulation() {
    if (simulation == null) {
      simulation = new ClusterSimulation(key, settings);
    }
    return simulation;
  }

  SimulationEnvironment env() {
    return simulation().env;
  }

  ClusterStatus status() {
    return env().user().cluster().map(StoredObject::clusterStatus).orElse(ClusterStatus.NONE);
  }

  private SimulatedCluster edit(UnaryOperator<JsonObject> change, String description) {
    StoredObject stored =
        env()
            .user()
            .cluster()
            .orElseThrow(
                () -> new IllegalStateException("the cluster does not exist; call start() first"));
    return apply(manifest.editedTo(change.apply(stored.written())), description);
  }

  private SimulatedCluster apply(ClusterManifest next, String description) {
    simulation().apply(next, webhook);
    manifest = next;
    log(Actor.USER, description);
    return this;
  }

  private SimulatedCluster perform(ScriptAction action) {
    Optional<String> error = simulation().actions.perform(action);
    require(error.isEmpty(), error.orElse(""));
    return this;
  }

  private boolean runUntil(BooleanSupplier condition, Duration limit) {
    boolean holds =
        env()
            .engine()
            .runUntil(() -> !unexpectedViolations().isEmpty() || condition.getAsBoolean(), limit);
    requireNoViolation();
    return holds;
  }

  private void requireNoViolation() {
    List<OracleViolation> violations = unexpectedViolations();
    if (!violations.isEmpty()) {
      throw failure("the operator violated an invariant: " + violations);
    }
  }

  private void requireNoLoss() {
    for (ClientLoad load : simulation().clients()) {
      String namespace = load.client().namespace();
      List<String> lost = acceptedLosses.contains(namespace) ? List.of() : load.lostPermanently();
      if (!lost.isEmpty()) {
        throw failure(
            "%d of %d acknowledged records in namespace %s are lost. If the test expects that, call acceptDataLoss(\"%s\")."
                .formatted(lost.size(), load.client().acknowledged(), namespace, namespace));
      }
    }
  }

  private void requireServers() {
    if (env().aerospike().mesh().running().isEmpty()) {
      throw new IllegalStateException("no server is running; call start() first");
    }
  }

  AssertionError failure(String message) {
    AssertionError failure = new AssertionError(message);
    explain(failure);
    return failure;
  }

  private void log(Actor actor, String text) {
    simulation().log.add(actor, text);
  }

  private static void require(boolean holds, String error) {
    if (!holds) {
      throw new IllegalArgumentException(error);
    }
  }

  private static Pod pod(StoredObject pod) {
    String image = pod.spec().list("containers").maps().getFirst().text("image").orElse("");
    return new Pod(
        pod.key().name(),
        pod.uid().text(),
        pod.pod().node(),
        image,
        pod.pod().ready() && !pod.terminating());
  }

  private static ApiFault apiFault(int httpStatus) {
    return switch (httpStatus) {
      case 403 -> ApiFault.forbidden();
      case 409 -> ApiFault.conflict();
      case 422 ->
          new ApiFault(
              WriteResponse.Rejected.invalid("spec", "Forbidden: injected"), /* applied= */ false);
      case 429 -> ApiFault.throttled(Duration.ofSeconds(2));
      case 500 -> ApiFault.serverError();
      case 503 -> ApiFault.unavailable();
      case 504 -> ApiFault.gatewayTimeout();
      default ->
          throw new IllegalArgumentException(
              "httpStatus is " + httpStatus + "; use 403, 409, 422, 429, 500, 503 or 504");
    };
  }
}
