package io.acko.adapters.testkit.bench;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.testkit.aerospike.FabricTiming;
import io.acko.adapters.testkit.cluster.Clusters;
import io.acko.adapters.testkit.cluster.Definitions;
import io.acko.adapters.testkit.cluster.WireSimulation;
import io.acko.adapters.testkit.kubelet.KubeletSettings;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * An API server without machines, on which nodes, kubelets and database servers are played, and a
 * namespace of its own that goes with everything in it.
 *
 * <p>It is not for a cluster with machines: pods would be started there in earnest.
 */
public final class ProvingGround implements AutoCloseable {
  private static final String PLAYED = "sim-";
  private static final long BETWEEN_LOOKS_MILLIS = 20;
  private static final int NODES = 4;
  private static final Duration SERVED_WITHIN = Duration.ofSeconds(30);

  private final KubernetesClient client;
  private final WireSimulation machines;
  private final String namespace;

  /** Watched, since to list hundreds again and again would take the cores that are measured. */
  private final SharedIndexInformer<GenericKubernetesResource> clusters;

  private ProvingGround(KubernetesClient client, WireSimulation machines, String namespace) {
    this.client = client;
    this.machines = machines;
    this.namespace = namespace;
    this.clusters = Clusters.of(client).inNamespace(namespace).inform();
  }

  /**
   * Opens one.
   *
   * @throws IllegalStateException if the API server has machines of its own
   */
  public static ProvingGround open(Path kubeconfig) {
    KubernetesClient client =
        new KubernetesClientBuilder()
            .withConfig(Config.fromKubeconfig(kubeconfig.toFile()))
            .build();
    try {
      refuseMachines(client);
      CustomResourceDefinitions.all()
          .forEach(ours -> client.resource(ours.parsed()).forceConflicts().serverSideApply());
      await("our definitions", SERVED_WITHIN, () -> areServed(client));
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
      return new ProvingGround(
          client,
          WireSimulation.start(
              client, KubeletSettings.standard().withNodes(NODES, 2), FabricTiming.immediate()),
          namespace);
    } catch (RuntimeException failed) {
      client.close();
      throw failed;
    }
  }

  private static boolean areServed(KubernetesClient client) {
    return CustomResourceDefinitions.all().stream()
        .map(ours -> client.resource(ours.parsed()).get())
        .allMatch(Definitions::isServed);
  }

  private static void refuseMachines(KubernetesClient client) {
    List<String> real =
        client.nodes().list().getItems().stream()
            .map(node -> node.getMetadata().getName())
            .filter(name -> !name.startsWith(PLAYED))
            .sorted()
            .toList();
    if (!real.isEmpty()) {
      throw new IllegalStateException(
          "this API server has machines ("
              + String.join(", ", real)
              + "), and a benchmark plays its own: name one without any, such as the control plane"
              + " that the tests build");
    }
  }

  /** The namespace that everything is in. */
  public String namespace() {
    return namespace;
  }

  /** Applies a cluster as a user would; its namespace is ours. */
  public void apply(String yaml) {
    Clusters.apply(client, namespace, yaml);
  }

  /** Deletes every cluster and waits for the end of its pods. */
  public void removeAll(Duration patience) {
    Clusters.of(client).inNamespace(namespace).delete();
    ListOptions one = new ListOptionsBuilder().withLimit(1L).build();
    await(
        "the end of all clusters",
        patience,
        () ->
            clusters.getStore().list().isEmpty()
                && client.pods().inNamespace(namespace).list(one).getItems().isEmpty());
  }

  /** Until so many clusters are complete in the generation that is wanted now. */
  public void awaitComplete(int number, Duration patience) {
    await(
        number + " complete clusters",
        patience,
        // The watch may not have told of the last wish yet.
        () ->
            complete(clusters.getStore().list()) >= number
                && complete(Clusters.of(client).inNamespace(namespace).list().getItems())
                    >= number);
  }

  private static long complete(List<GenericKubernetesResource> all) {
    return all.stream().filter(Clusters::isSettled).count();
  }

  /** Whether the operator has said anything about a cluster yet. */
  public boolean isReported(String name) {
    return Optional.ofNullable(clusters.getStore().getByKey(namespace + "/" + name))
        .map(found -> found.<Object>get("status", "phase"))
        .isPresent();
  }

  /** Waits for something to hold. */
  public static void await(String what, Duration patience, BooleanSupplier holds) {
    long end = System.nanoTime() + patience.toNanos();
    while (!holds.getAsBoolean()) {
      if (System.nanoTime() > end) {
        throw new IllegalStateException(
            what + " did not come within " + patience.toSeconds() + " s");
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
