package io.acko.adapters.testkit.bench;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.testkit.aerospike.ClusterTiming;
import io.acko.adapters.testkit.aerospike.ServerBehaviour;
import io.acko.adapters.testkit.cluster.Clusters;
import io.acko.adapters.testkit.cluster.CrdStatus;
import io.acko.adapters.testkit.cluster.SimulatedDataPlane;
import io.acko.adapters.testkit.kubelet.KubeletSettings;
import io.acko.adapters.testkit.kubelet.PodHooks;
import io.acko.adapters.testkit.kubelet.PodTiming;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** A temporary namespace with simulated Kubernetes and Aerospike nodes on a real API server. */
public final class BenchmarkEnvironment implements AutoCloseable {
  private static final String SIMULATED = "sim-";
  private static final long BETWEEN_LOOKS_MILLIS = 20;
  private static final int MIN_NODES = 4;

  /** With the default requests, the memory of a simulated node is enough for 49 pods. */
  private static final int PODS_PER_NODE = 40;

  private static final Duration SERVED_WITHIN = Duration.ofSeconds(30);

  /**
   * How often a ready simulated pod is checked. With a short interval, a thousand idle pods would
   * take the CPU from the operator.
   */
  private static final Duration RECHECK = Duration.ofMinutes(1);

  /**
   * The simulated servers have fewer than the real 4,096 partitions, to save time and memory. The
   * operator never sees individual partitions.
   */
  private static final MeshSettings SERVERS =
      new MeshSettings(
          MeshSettings.fast().partitions(),
          MeshSettings.immediate().timings(),
          MeshSettings.immediate().migrationRate());

  private final KubernetesClient client;
  private final SimulatedDataPlane machines;
  private final String namespace;
  private final Map<String, ServerBehaviour> behaviours = new ConcurrentHashMap<>();

  /** Watched, because repeatedly listing hundreds of clusters would distort the CPU measurement. */
  private final SharedIndexInformer<GenericKubernetesResource> clusters;

  private BenchmarkEnvironment(KubernetesClient client, int nodes, String namespace) {
    this.client = client;
    PodHooks none = PodHooks.none();
    PodHooks hooks =
        new PodHooks(
            pod ->
                behaviours.getOrDefault(pod.getMetadata().getName(), new ServerBehaviour.Normal()),
            none.rejection(),
            none.pullable());
    this.machines =
        SimulatedDataPlane.start(
            client,
            KubeletSettings.standard()
                .withNodes(nodes, 2)
                .withTiming(PodTiming.quick().withRecheck(RECHECK))
                .withHooks(hooks),
            new ClusterTiming(SERVERS));
    this.namespace = namespace;
    this.clusters = Clusters.of(client).inNamespace(namespace).inform();
  }

  /**
   * Creates the environment, with room for the given number of pods.
   *
   * @throws IllegalStateException if the Kubernetes cluster has real nodes, which would run the
   *     pods
   */
  public static BenchmarkEnvironment open(Path kubeconfig, int pods) {
    return withNodes(kubeconfig, MIN_NODES + pods / PODS_PER_NODE);
  }

  /** Like {@link #open}, with this number of Kubernetes nodes. */
  static BenchmarkEnvironment withNodes(Path kubeconfig, int nodes) {
    KubernetesClient client =
        new KubernetesClientBuilder()
            .withConfig(Config.fromKubeconfig(kubeconfig.toFile()))
            .build();
    try {
      rejectRealNodes(client);
      CustomResourceDefinitions.all()
          .forEach(ours -> client.resource(ours.parsed()).forceConflicts().serverSideApply());
      await("the CRDs", SERVED_WITHIN, () -> areServed(client));
      String namespace =
          client
              .resource(
                  new NamespaceBuilder()
                      .withNewMetadata()
                      .withGenerateName("acko-bench-")
                      .endMetadata()
                      .build())
              .create()
              .getMetadata()
              .getName();
      return new BenchmarkEnvironment(client, nodes, namespace);
    } catch (RuntimeException failed) {
      client.close();
      throw failed;
    }
  }

  private static boolean areServed(KubernetesClient client) {
    return CustomResourceDefinitions.all().stream()
        .allMatch(ours -> CrdStatus.isServed(client, ours.parsed()));
  }

  private static void rejectRealNodes(KubernetesClient client) {
    List<String> real =
        client.nodes().list().getItems().stream()
            .map(node -> node.getMetadata().getName())
            .filter(name -> !name.startsWith(SIMULATED))
            .sorted()
            .toList();
    if (!real.isEmpty()) {
      throw new IllegalStateException(
          "the Kubernetes cluster has real nodes ("
              + String.join(", ", real)
              + "). Use a control plane without nodes, such as the one that the tests build.");
    }
  }

  public String namespace() {
    return namespace;
  }

  /** Applies a cluster in the benchmark's namespace. */
  public void apply(String yaml) {
    Clusters.apply(client, namespace, yaml);
  }

  Set<String> podUids() {
    return client.pods().inNamespace(namespace).list().getItems().stream()
        .map(pod -> pod.getMetadata().getUid())
        .collect(Collectors.toSet());
  }

  /** Deletes all clusters and waits until their pods are gone. */
  public void removeAll(Duration timeout) {
    Clusters.of(client).inNamespace(namespace).delete();
    ListOptions one = new ListOptionsBuilder().withLimit(1L).build();
    await(
        "deletion of all clusters",
        timeout,
        () ->
            clusters.getStore().list().isEmpty()
                && client.pods().inNamespace(namespace).list(one).getItems().isEmpty());
  }

  /** Waits until {@code number} clusters are Completed at their current generation. */
  public void awaitComplete(int number, Duration timeout) {
    await(
        number + " complete clusters",
        timeout,
        // The watch may not have delivered the latest spec yet.
        () ->
            complete(clusters.getStore().list()) >= number
                && complete(Clusters.of(client).inNamespace(namespace).list().getItems())
                    >= number);
  }

  private static long complete(List<GenericKubernetesResource> all) {
    return all.stream().filter(Clusters::isSettled).count();
  }

  /** Sets {@code spec.paused} and waits until the phase shows that. */
  void pauseAndAwaitReport(String name, boolean paused, Duration timeout) {
    Clusters.of(client)
        .inNamespace(namespace)
        .withName(name)
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"paused\": " + paused + "}}");
    await(
        "the phase of " + name,
        timeout,
        () -> paused == "Paused".equals(cached(name).get("status", "phase")));
  }

  /** Removes {@code spec.operations}, so that another restart can be requested. */
  void withdrawOperation(String name) {
    Clusters.of(client)
        .inNamespace(namespace)
        .withName(name)
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"operations\": null}}");
  }

  /** Makes the first node of a cluster unresponsive until the status shows that. */
  void muteUntilReported(String name, Duration timeout) {
    String pod = name + "-0-0";
    behave(pod, new ServerBehaviour.Mute());
    await(
        "the report of " + pod,
        timeout,
        () ->
            "MemberUnreachable"
                .equals(cached(name).get("status", "internal", "members", pod, "state")));
    behave(pod, new ServerBehaviour.Normal());
  }

  /**
   * Changes the behaviour of a pod's server. The behaviour is also stored for {@link PodHooks},
   * because the simulated kubelet applies the hooks again at the next change of the pod.
   */
  private void behave(String pod, ServerBehaviour behaviour) {
    behaviours.put(pod, behaviour);
    try {
      machines.kubelet().server(namespace, pod).orElseThrow().behave(behaviour);
    } catch (IOException unavailable) {
      throw new UncheckedIOException(unavailable);
    }
  }

  private GenericKubernetesResource cached(String name) {
    return clusters.getStore().getByKey(namespace + "/" + name);
  }

  /** Returns whether the cluster has a status. */
  public boolean isReported(String name) {
    return Optional.ofNullable(cached(name))
        .map(found -> found.<Object>get("status", "phase"))
        .isPresent();
  }

  /** Polls until the condition is true. */
  public static void await(String what, Duration timeout, BooleanSupplier condition) {
    long end = System.nanoTime() + timeout.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > end) {
        throw new IllegalStateException(
            "timed out waiting for " + what + " after " + timeout.toSeconds() + " s");
      }
      try {
        TimeUnit.MILLISECONDS.sleep(BETWEEN_LOOKS_MILLIS);
      } catch (InterruptedException ended) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException("interrupted while waiting for " + what, ended);
      }
    }
  }

  @Override
  public void close() {
    clusters.close();
    machines.close();
    client.namespaces().withName(namespace).delete();
    client.close();
  }
}
