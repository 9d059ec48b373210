package io.acko.bootstrap.endtoend;

import static org.awaitility.Awaitility.await;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.simulation.aerospike.data.MigrationRate;
import io.acko.adapters.simulation.aerospike.server.ClusteringTimings;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.testkit.aerospike.ClusterTiming;
import io.acko.adapters.testkit.aerospike.ServerBehaviour;
import io.acko.adapters.testkit.cluster.Clusters;
import io.acko.adapters.testkit.cluster.CrdStatus;
import io.acko.adapters.testkit.cluster.SimulatedDataPlane;
import io.acko.adapters.testkit.controlplane.AuditEntry;
import io.acko.adapters.testkit.controlplane.AuditLog;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.ScratchNamespace;
import io.acko.adapters.testkit.kubelet.KubeletSettings;
import io.acko.adapters.testkit.kubelet.PodHooks;
import io.acko.application.queue.ReconcileLoop;
import io.acko.bootstrap.Wiring;
import io.acko.bootstrap.config.Setting;
import io.acko.bootstrap.lifecycle.Operator;
import io.acko.domain.spec.ClusterKey;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.MixedOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;

/**
 * The end-to-end fixture: a real API server, a simulated kubelet and Aerospike nodes, and the
 * operator with its production wiring.
 */
final class OperatorFixture implements AutoCloseable {
  /** Only ends a test that has failed, so it is long enough for a busy machine. */
  static final Duration TIMEOUT = Duration.ofMinutes(5);

  /** For simulated Aerospike nodes that detect every change immediately. */
  private static final Map<Setting, String> SHORT_DELAYS =
      Map.of(
          Setting.STABILITY_WINDOW, "500ms",
          Setting.SCALE_DOWN_DELAY, "1s",
          Setting.POLL_INTERVAL, "250ms");

  /** Servers with measured timing need the default stability window. */
  private static final Map<Setting, String> SAFE_DELAYS = Map.of(Setting.SCALE_DOWN_DELAY, "6s");

  /** How many times faster than real servers the accelerated Aerospike nodes are. */
  private static final int SPEED = 5;

  /** The stability window is the default divided by {@link #SPEED}. */
  private static final Map<Setting, String> ACCELERATED_DELAYS =
      Map.of(
          Setting.STABILITY_WINDOW, "1s",
          Setting.SCALE_DOWN_DELAY, "1200ms",
          Setting.POLL_INTERVAL, "250ms");

  /** The UID and generation of each CRD after it was last applied. Applying a CRD is slow. */
  private static final Map<String, String> APPLIED_CRDS = new ConcurrentHashMap<>();

  private static final List<CustomResourceDefinition> CRDS =
      CustomResourceDefinitions.all().stream().map(CustomResourceDefinitions::parsed).toList();

  final ControlPlane controlPlane;
  final KubernetesClient client;
  final ScratchNamespace namespace;
  final OperatorServiceAccount role;
  final SimulatedDataPlane machines;
  final MovableClock clock = new MovableClock();
  final Map<Setting, String> delays;
  private Optional<Wiring.Wired> operator = Optional.empty();

  OperatorFixture(ControlPlane controlPlane) {
    this(controlPlane, PodHooks.none(), ClusterTiming.immediate(), SHORT_DELAYS);
  }

  /** For tests whose assertions depend on how often the operator reconciles. */
  static OperatorFixture withDefaultDelays(
      ControlPlane controlPlane, Function<Pod, ServerBehaviour> behaviour) {
    PodHooks hooks = new PodHooks(behaviour, _ -> Optional.empty(), _ -> true);
    return new OperatorFixture(controlPlane, hooks, ClusterTiming.immediate(), Map.of());
  }

  /** Uses Aerospike nodes with realistic failure detection and migration times. */
  static OperatorFixture withRealisticTiming(ControlPlane controlPlane, PodHooks hooks) {
    return new OperatorFixture(controlPlane, hooks, ClusterTiming.measured(), SAFE_DELAYS);
  }

  /** Like {@link #withRealisticTiming}, with the nodes and the safety delays equally faster. */
  static OperatorFixture withAcceleratedTiming(ControlPlane controlPlane, PodHooks hooks) {
    ClusterTiming timing = new ClusterTiming(MeshSettings.fast(), SPEED);
    return new OperatorFixture(controlPlane, hooks, timing, ACCELERATED_DELAYS);
  }

  /** Uses Aerospike nodes whose migrations last long after their pods are ready. */
  static OperatorFixture withSlowMigrations(ControlPlane controlPlane) {
    MeshSettings slow =
        new MeshSettings(16, new ClusteringTimings(true), new MigrationRate(8_000_000, 0));
    return new OperatorFixture(controlPlane, PodHooks.none(), new ClusterTiming(slow), SAFE_DELAYS);
  }

  private OperatorFixture(
      ControlPlane controlPlane,
      PodHooks hooks,
      ClusterTiming timing,
      Map<Setting, String> delays) {
    this.delays = delays;
    this.controlPlane = controlPlane;
    client = controlPlane.newClient();
    installCrds(client);
    namespace = ScratchNamespace.create(client, "acko");
    role = new OperatorServiceAccount(controlPlane, client, namespace.name());
    machines =
        SimulatedDataPlane.start(client, KubeletSettings.standard().withHooks(hooks), timing);
    startOperator();
  }

  /** Applies the operator's CRDs, unless they are unchanged since the last call. */
  static void installCrds(KubernetesClient client) {
    CRDS.forEach(crd -> install(client, crd));
  }

  private static void install(KubernetesClient client, CustomResourceDefinition crd) {
    String name = crd.getMetadata().getName();
    CustomResourceDefinition found = client.resource(crd).get();
    if (found == null || !revision(found).equals(APPLIED_CRDS.get(name))) {
      APPLIED_CRDS.put(name, revision(client.resource(crd).serverSideApply()));
      CrdStatus.awaitServed(client, crd);
    }
  }

  private static String revision(CustomResourceDefinition crd) {
    return crd.getMetadata().getUid() + "/" + crd.getMetadata().getGeneration();
  }

  void startOperator() {
    startOperator(role.kubeconfig());
  }

  void startOperator(Map<Setting, String> given) {
    Map<Setting, String> settings = new HashMap<>(delays);
    settings.putAll(given);
    Wiring.Wired fresh = Wiring.wire(settings, clock);
    fresh.operator().start(() -> {});
    operator = Optional.of(fresh);
  }

  void startOperator(Path kubeconfig) {
    startOperator(kubeconfig, namespace.name());
  }

  /** Starts the operator for the test namespace and one more. */
  void startOperatorAlsoFor(String other) {
    startOperator(role.kubeconfig(), namespace.name() + "," + other);
  }

  private void startOperator(Path kubeconfig, String namespaces) {
    startOperator(
        Map.of(
            Setting.KUBECONFIG,
            kubeconfig.toString(),
            Setting.NAMESPACE,
            namespaces,
            Setting.LEASE_NAMESPACE,
            namespace.name(),
            Setting.TELEMETRY_PORT,
            "0"));
  }

  void stopOperator() {
    operator.map(Wiring.Wired::operator).ifPresent(Operator::close);
    operator = Optional.empty();
  }

  /**
   * Waits until an operator has renewed the Lease. A holder alone proves nothing, because an
   * operator that was stopped while it created the Lease has not released it.
   */
  void awaitLeader() {
    await("a leader")
        .atMost(TIMEOUT)
        .until(
            () ->
                client.leases().inNamespace(namespace.name()).list().getItems().stream()
                    .map(Lease::getSpec)
                    .anyMatch(OperatorFixture::wasRenewed));
  }

  private static boolean wasRenewed(LeaseSpec lease) {
    String holder = lease.getHolderIdentity();
    return holder != null
        && !holder.isEmpty()
        && lease.getRenewTime().isAfter(lease.getAcquireTime());
  }

  /**
   * Advances the operator's clock, reconciles every cluster and waits until no reconcile is due.
   */
  void reconcileAfter(Duration time) {
    ReconcileLoop loop = operator.orElseThrow().loop();
    List<ClusterKey> keys =
        clusters().inNamespace(namespace.name()).list().getItems().stream()
            .map(cluster -> new ClusterKey(namespace.name(), cluster.getMetadata().getName()))
            .toList();
    // The operator enqueues them once it leads. Before that, a reconcile could not write.
    await("the clusters in the work queue")
        .atMost(TIMEOUT)
        .until(() -> loop.queueState().clusters() >= keys.size());
    await("a pause between reconciles")
        .atMost(TIMEOUT)
        .until(() -> enqueueIfIdle(loop, keys, time));
    await("the end of the due reconciles")
        .atMost(TIMEOUT)
        .until(loop::queueState, queue -> queue.waiting() == 0 && queue.running() == 0);
  }

  /** The queue would delay a cluster that is being reconciled, and then look idle too early. */
  private boolean enqueueIfIdle(ReconcileLoop loop, List<ClusterKey> keys, Duration time) {
    synchronized (loop) {
      if (loop.queueState().running() > 0) {
        return false;
      }
      clock.forward(time);
      keys.forEach(loop::enqueueNow);
      return true;
    }
  }

  List<String> podNames() {
    return client.pods().inNamespace(namespace.name()).list().getItems().stream()
        .map(pod -> pod.getMetadata().getName())
        .sorted()
        .toList();
  }

  MixedOperation<
          GenericKubernetesResource,
          GenericKubernetesResourceList,
          Resource<GenericKubernetesResource>>
      clusters() {
    return Clusters.of(client);
  }

  void apply(Path file) {
    try {
      applyText(Files.readString(file));
    } catch (IOException unreadable) {
      throw new AssertionError(unreadable);
    }
  }

  /** Applies a manifest as a user, always in the test namespace. */
  void applyText(String yaml) {
    Clusters.apply(client, namespace.name(), yaml);
  }

  GenericKubernetesResource cluster(String name) {
    return clusters().inNamespace(namespace.name()).withName(name).get();
  }

  /** Returns whether the status reports the current generation as complete. */
  boolean isConverged(String name) {
    return isConverged(namespace.name(), name);
  }

  boolean isConverged(String space, String name) {
    return Clusters.isSettled(clusters().inNamespace(space).withName(name).get());
  }

  String status(String name, String... path) {
    GenericKubernetesResource found = cluster(name);
    Object value = found;
    Object[] full = new Object[path.length + 1];
    full[0] = "status";
    System.arraycopy(path, 0, full, 1, path.length);
    value = found == null ? null : found.get(full);
    return value == null ? "" : value.toString();
  }

  String condition(String name, String type) {
    return condition(name, type, found -> found.get("status") + "/" + found.get("reason"));
  }

  String message(String name, String type) {
    return condition(name, type, found -> String.valueOf(found.get("message")));
  }

  private String condition(String name, String type, Function<Map<?, ?>, String> part) {
    Object conditions = cluster(name).get("status", "conditions");
    if (conditions instanceof List<?> list) {
      for (Object item : list) {
        if (item instanceof Map<?, ?> map && type.equals(map.get("type"))) {
          return part.apply(map);
        }
      }
    }
    return "";
  }

  void awaitStatus(String name, String what, Predicate<OperatorFixture> holds) {
    awaitCluster(
        name,
        await(what + " of " + name).atMost(TIMEOUT).failFast(() -> operator.isEmpty()),
        () -> holds.test(this));
  }

  /** Waits for a condition, and adds the cluster resource to the message of a timeout. */
  void awaitCluster(String name, ConditionFactory wait, Callable<Boolean> holds) {
    try {
      wait.until(holds);
    } catch (ConditionTimeoutException timeout) {
      throw new AssertionError(timeout.getMessage() + " " + cluster(name), timeout);
    }
  }

  /** Returns whether the cluster's PDB allows an eviction. */
  boolean allowsEviction(String name) {
    PodDisruptionBudget budget =
        client
            .policy()
            .v1()
            .podDisruptionBudget()
            .inNamespace(namespace.name())
            .withName(name + "-pdb")
            .get();
    return budget != null
        && !new IntOrString("0%").equals(budget.getSpec().getMaxUnavailable())
        && !new IntOrString("100%").equals(budget.getSpec().getMinAvailable());
  }

  void awaitGone(String name) {
    await("deletion of " + name).atMost(TIMEOUT).until(() -> cluster(name) == null);
  }

  void awaitPhase(String name, String phase) {
    awaitStatus(name, "phase " + phase, rig -> rig.status(name, "phase").equals(phase));
  }

  List<Event> events(String reason) {
    return client.v1().events().inNamespace(namespace.name()).list().getItems().stream()
        .filter(event -> event.getReason().equals(reason))
        .toList();
  }

  /** Returns the operator's API requests since a mark, except those for the Lease. */
  List<AuditEntry> requests(AuditLog.Mark since) {
    return controlPlane.auditLog().entriesAfter(since).stream()
        .filter(entry -> entry.userAgent().startsWith("acko/"))
        .filter(entry -> !entry.resource().equals("leases"))
        .toList();
  }

  List<AuditEntry> writes(AuditLog.Mark since) {
    return requests(since).stream().filter(AuditEntry::isWrite).toList();
  }

  @Override
  public void close() {
    clusters().inNamespace(namespace.name()).delete();
    await()
        .atMost(TIMEOUT)
        .until(() -> clusters().inNamespace(namespace.name()).list().getItems().isEmpty());
    stopOperator();
    machines.close();
    role.close();
    namespace.close();
    client.close();
  }
}
