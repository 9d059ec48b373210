package io.acko.bootstrap.blackbox;

import static io.acko.bootstrap.blackbox.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.cluster.Clusters;
import io.acko.bootstrap.Wiring;
import io.acko.domain.spec.BackupKind;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.testcontainers.k3s.K3sContainer;

/**
 * The Kubernetes cluster in {@code KUBECONFIG}, or else K3s, with an operator: the Helm release
 * that {@code bin/install-local} has installed, or else the manifests in {@code deploy}. The
 * operator stays installed, because deleting its CRDs would delete every Aerospike cluster.
 */
final class Installation implements AutoCloseable {
  private static final Path DEPLOY = Path.of("deploy");
  private static final Path REPORTS = Path.of("target", "e2e");
  private static final int LOG_LINES = 200;

  private final Optional<K3sContainer> k3s;
  private final KubernetesClient client;
  private final Deployment operator;
  private final Optional<PortForwardProxy> proxy;
  private final List<Instant> operatorKills = new CopyOnWriteArrayList<>();

  Installation() {
    // Never ~/.kube/config, whose current context may be a cluster that is in use.
    k3s = System.getenv("KUBECONFIG") == null ? Optional.of(K3s.start()) : Optional.empty();
    Config config =
        k3s.map(container -> Config.fromKubeconfig(container.getKubeConfigYaml()))
            .orElseGet(() -> Config.autoConfigure(null));
    client = new KubernetesClientBuilder().withConfig(config).build();
    operator = helmRelease().orElseGet(this::install);
    awaitOperator();
    boolean direct =
        !Boolean.getBoolean("e2e.port-forward")
            && PortForwardProxy.isRoutable(operatorPods().getFirst());
    proxy = direct ? Optional.empty() : Optional.of(new PortForwardProxy(client));
    System.out.printf(
        "The operator is the Deployment %s on %s. Clients connect %s.%n",
        operator.getMetadata().getName(),
        client.getMasterUrl(),
        direct ? "to pod IPs" : "through port forwarding");
  }

  /**
   * Returns whether the suite connects to pod IPs, and is therefore subject to network policies.
   */
  boolean connectsDirectly() {
    return proxy.isEmpty();
  }

  KubernetesClient client() {
    return client;
  }

  KubernetesClient clientWithoutRetries() {
    return client
        .newClient(new RequestConfigBuilder().withRequestRetryBackoffLimit(0).build())
        .adapt(KubernetesClient.class);
  }

  /** Deletes every operator pod with the shortest grace period. The Deployment replaces them. */
  void killOperator() {
    operatorKills.add(Instant.now());
    operatorPods().forEach(pod -> client.resource(pod).withGracePeriod(1).delete());
  }

  List<Instant> operatorKills() {
    return List.copyOf(operatorKills);
  }

  /** Returns the path of a kubeconfig for the CLI. */
  String kubeconfig() {
    if (k3s.isEmpty()) {
      return System.getenv("KUBECONFIG");
    }
    try {
      return Files.writeString(Path.of("target", "k3s.yaml"), k3s.get().getKubeConfigYaml())
          .toString();
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }

  /** A second operator beside the release would compete for its CRDs, Lease and clusters. */
  private Optional<Deployment> helmRelease() {
    Deployment release =
        client.apps().deployments().inNamespace("acko-system").withName("acko").get();
    if (release == null) {
      return Optional.empty();
    }
    assertThat(System.getProperty("e2e.operator-image"))
        .withFailMessage("e2e.operator-image cannot replace the image of the Helm release acko")
        .isNull();
    return Optional.of(release);
  }

  private Deployment install() {
    List<HasMetadata> objects = new ArrayList<>(client.resourceList(Wiring.run("crds")).items());
    Map<?, ?> kustomization =
        Serialization.unmarshal(read(DEPLOY.resolve("kustomization.yaml")), Map.class);
    for (Object file : (List<?>) kustomization.get("resources")) {
      objects.addAll(client.resourceList(read(DEPLOY.resolve(file.toString()))).items());
    }
    Deployment deployment =
        (Deployment)
            objects.stream().filter(Deployment.class::isInstance).findFirst().orElseThrow();
    PodTemplateSpec template = deployment.getSpec().getTemplate();
    // Replaces the pods of an earlier run, which may run an older image with the same tag.
    template.getMetadata().getAnnotations().put("acko.io/e2e-run", UUID.randomUUID().toString());
    Optional.ofNullable(System.getProperty("e2e.operator-image"))
        .ifPresent(
            image -> {
              template.getSpec().getContainers().getFirst().setImage(image);
              template.getMetadata().getAnnotations().put("acko.io/job-image", image);
            });
    objects.forEach(object -> client.resource(object).fieldManager("e2e").serverSideApply());
    return deployment;
  }

  /** Waits until only new pods run and the API server can call their webhook. */
  private void awaitOperator() {
    Map<String, String> run = operator.getSpec().getTemplate().getMetadata().getAnnotations();
    await("ready operator pods")
        .untilAsserted(
            () ->
                assertThat(operatorPods())
                    .hasSize(operator.getSpec().getReplicas())
                    .allSatisfy(
                        pod -> {
                          assertThat(pod.getMetadata().getAnnotations()).containsAllEntriesOf(run);
                          assertThat(pod.getStatus()).matches(_ -> PodHistory.isReady(pod));
                        }));
    await("the webhook")
        .ignoreExceptionsInstanceOf(KubernetesClientException.class)
        .until(
            () ->
                Clusters.of(client)
                        .inNamespace(operator.getMetadata().getNamespace())
                        .resource(ClusterUnderTest.sample())
                        .dryRun()
                        .create()
                    != null);
  }

  private List<Pod> operatorPods() {
    return client
        .pods()
        .inNamespace(operator.getMetadata().getNamespace())
        .withLabelSelector(operator.getSpec().getSelector())
        .list()
        .getItems();
  }

  /** Saves the objects and logs of a namespace after a failure. */
  void saveReport(String name, String namespace) {
    Path file = REPORTS.resolve(name + ".txt");
    try {
      Files.createDirectories(REPORTS);
      Files.writeString(file, describe(namespace));
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
    System.err.println("Objects and logs of the failed test: " + file.toAbsolutePath());
  }

  /** Returns the objects and events of a namespace, and the logs of its pods and the operator. */
  private String describe(String namespace) {
    List<Pod> pods = client.pods().inNamespace(namespace).list().getItems();
    return Stream.of(
            Clusters.of(client).inNamespace(namespace).list().getItems().stream()
                .map(Serialization::asYaml),
            Stream.of(BackupKind.values())
                .map(kind -> client.genericKubernetesResources(BackupKind.API_VERSION, kind.kind()))
                .flatMap(all -> all.inNamespace(namespace).list().getItems().stream())
                .map(Serialization::asYaml),
            client.v1().events().inNamespace(namespace).list().getItems().stream()
                .map(
                    event ->
                        String.join(
                            " ",
                            event.getMetadata().getCreationTimestamp(),
                            event.getInvolvedObject().getName(),
                            event.getReason(),
                            event.getMessage())),
            pods.stream().map(Serialization::asYaml),
            Stream.concat(pods.stream(), operatorPods().stream()).flatMap(this::logs))
        .flatMap(part -> part)
        .collect(Collectors.joining("\n"));
  }

  private Stream<String> logs(Pod pod) {
    return Stream.concat(
            pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream())
        .map(container -> log(pod, container.getName()));
  }

  private String log(Pod pod, String container) {
    String title = "--- log of " + pod.getMetadata().getName() + "/" + container + "\n";
    try {
      return title
          + clientWithoutRetries()
              .pods()
              .resource(pod)
              .inContainer(container)
              .tailingLines(LOG_LINES)
              .getLog();
    } catch (KubernetesClientException unavailable) {
      return title + unavailable.getMessage();
    }
  }

  static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  @Override
  public void close() {
    proxy.ifPresent(PortForwardProxy::close);
    client.close();
    k3s.ifPresent(K3sContainer::stop);
  }
}
