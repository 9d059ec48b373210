package io.acko.adapters.kubernetes.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.contracts.ContractEnvironment;
import io.acko.adapters.contracts.ResourceWriterContract;
import io.acko.adapters.kubernetes.ApiContractEnvironment;
import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.ApiResponse;
import io.acko.adapters.kubernetes.client.KubernetesClients;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.RequestMetrics;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.application.port.kubernetes.ResourceWriter;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureKind;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@WithControlPlane
class KubernetesResourceWriterTest extends ResourceWriterContract {
  private final ControlPlane controlPlane;
  private ApiContractEnvironment environment;
  private KubernetesClient client;

  KubernetesResourceWriterTest(ControlPlane controlPlane) {
    this.controlPlane = controlPlane;
  }

  @BeforeEach
  void begin() {
    environment = new ApiContractEnvironment(controlPlane);
    client =
        KubernetesClients.of(Optional.of(controlPlane.kubeconfig()), Optional.empty())
            .create("test", Duration.ofSeconds(10), new RequestMetrics());
  }

  @AfterEach
  void end() {
    client.close();
    environment.close();
  }

  @Override
  protected ContractEnvironment environment() {
    return environment;
  }

  @Override
  protected ResourceWriter writer() {
    return new KubernetesResourceWriter(api(), new KubernetesFailureMapper(), "acko");
  }

  @Test
  void invalidServiceIsPermanentFailure() {
    ClusterResource owner = environment.createCluster();
    JsonObject port = JsonObject.build().put("name", "service").put("port", 70_000).build();

    Failure failure = failure(writer().write(owner, service(owner, "ports", JsonArray.of(port))));

    assertThat(failure.reason()).isEqualTo(FailureReason.REJECTED_BY_API_SERVER);
    assertThat(failure.kind()).isEqualTo(FailureKind.PERMANENT);
    assertThat(failure.message()).contains("spec.ports[0].port").contains("70000");
  }

  @Test
  void unknownFieldIsPermanentDespiteStatus500() {
    ClusterResource owner = environment.createCluster();

    Failure failure = failure(writer().write(owner, service(owner, "prots", JsonValue.of("none"))));

    assertThat(failure.reason()).isEqualTo(FailureReason.REJECTED_BY_API_SERVER);
    assertThat(failure.message()).contains(".spec.prots").contains("not declared in schema");
  }

  @Test
  void nameCollisionNamesOwner() {
    ClusterResource owner = environment.createCluster();
    ClusterResource other = environment.createCluster();
    ObjectRef name = owner.names().headlessService();
    environment.create(
        owner.key(), Manifest.owned(other, name, Map.of(), JsonObject.EMPTY, serviceContent()));

    Failure failure =
        failure(writer().write(owner, service(owner, "clusterIP", JsonValue.of("None"))));

    assertThat(failure.reason()).isEqualTo(FailureReason.CONFLICTING_OWNER);
    assertThat(failure.message()).contains("AerospikeCluster/" + other.key().name());
  }

  @Test
  @Tag("B151")
  void terminatingNamespaceIsNotFailure() {
    ClusterResource owner = environment.createCluster(Map.of(), Set.of("example.com/hold"));
    environment.client().namespaces().withName(environment.namespace()).delete();

    assertThat(writer().write(owner, service(owner, "clusterIP", JsonValue.of("None"))))
        .isInstanceOf(StepOutcome.Conflict.class);

    environment
        .client()
        .genericKubernetesResources(
            ObjectKind.AEROSPIKE_CLUSTER.apiVersion(), ObjectKind.AEROSPIKE_CLUSTER.kind())
        .inNamespace(environment.namespace())
        .withName(owner.key().name())
        .edit(
            resource -> {
              resource.getMetadata().setFinalizers(null);
              return resource;
            });
  }

  @Test
  void restoresApplicationLabel() {
    ClusterResource owner = environment.createCluster();
    WriteStep.ApiWrite step = service(owner, "clusterIP", JsonValue.of("None"));
    writer().write(owner, step);
    String name = owner.names().headlessService().name();
    var services =
        environment.client().services().inNamespace(owner.key().namespace()).withName(name);
    services.edit(
        service -> {
          service.getMetadata().getLabels().remove(ObjectNames.NAME_LABEL);
          return service;
        });

    assertThat(writer().write(owner, step)).isInstanceOf(StepOutcome.Conflict.class);

    assertThat(services.get().getMetadata().getLabels())
        .containsEntry(ObjectNames.NAME_LABEL, ObjectNames.APPLICATION);
  }

  /** Without the migration, ACKO's port would remain and be rejected as a duplicate. */
  @Test
  void firstApplyRemovesAckoFieldsAndKeepsOthers() {
    ClusterResource owner = environment.createCluster();
    ApiPath path = ApiPath.of(owner.key(), owner.names().headlessService());
    WriteStep.Apply before = service(owner, "publishNotReadyAddresses", JsonValue.of(true));
    ApiPath all = ApiPath.collection(owner.key().namespace(), "v1", "services");
    api().create(all.with("fieldManager", "manager"), before.manifest().body());
    annotate(path, "other-manager", "theirs");
    Service made = serviceOf(owner);
    JsonObject port = JsonObject.build().put("name", "service").put("port", 4000).build();
    WriteStep.Apply change =
        new WriteStep.Apply(
            service(owner, "ports", JsonArray.of(port)).manifest(),
            Optional.of(new Uid(made.getMetadata().getUid())));

    assertThat(writer().dryRun(owner, change)).isEmpty();
    assertThat(writer().write(owner, change)).isInstanceOf(StepOutcome.Done.class);

    Service now = serviceOf(owner);
    assertThat(made.getSpec().getPublishNotReadyAddresses()).isTrue();
    assertThat(now.getSpec().getPorts()).extracting(ServicePort::getPort).containsExactly(4000);
    assertThat(now.getSpec().getPublishNotReadyAddresses()).isNotEqualTo(true);
    assertThat(now.getMetadata().getAnnotations()).containsKey("theirs");
    assertThat(now.getMetadata().getUid()).isEqualTo(made.getMetadata().getUid());
  }

  @Test
  void doesNotMigrateFieldsAfterFirstApply() {
    ClusterResource owner = environment.createCluster();
    WriteStep.Apply step = service(owner, "clusterIP", JsonValue.of("None"));
    writer().write(owner, step);
    annotate(ApiPath.of(owner.key(), owner.names().headlessService()), "manager", "theirs");

    Uid uid = new Uid(serviceOf(owner).getMetadata().getUid());
    writer().write(owner, new WriteStep.Apply(step.manifest(), Optional.of(uid)));

    assertThat(serviceOf(owner).getMetadata().getAnnotations()).containsKey("theirs");
  }

  private void annotate(ApiPath path, String manager, String key) {
    JsonObject metadata =
        JsonObject.EMPTY.with("annotations", JsonObject.ofTexts(Map.of(key, "so")));
    ApiResponse answer =
        api()
            .patch(
                path.with("fieldManager", manager),
                RestClient.ContentType.MERGE_PATCH,
                JsonObject.EMPTY.with("metadata", metadata));
    assertThat(answer).isInstanceOf(ApiResponse.Accepted.class);
  }

  private Service serviceOf(ClusterResource owner) {
    return environment
        .client()
        .services()
        .inNamespace(owner.key().namespace())
        .withName(owner.names().headlessService().name())
        .get();
  }

  private RestClient api() {
    return new RestClient(client, Duration.ofSeconds(10));
  }

  private static WriteStep.Apply service(ClusterResource owner, String field, JsonValue value) {
    JsonObject content = serviceContent();
    return new WriteStep.Apply(
        Manifest.owned(
            owner,
            owner.names().headlessService(),
            owner.names().labels(),
            JsonObject.EMPTY,
            content.with("spec", content.map("spec").with(field, value))),
        Optional.empty());
  }

  private static JsonObject serviceContent() {
    JsonObject port = JsonObject.build().put("name", "service").put("port", 3000).build();
    return JsonObject.EMPTY.with(
        "spec",
        JsonObject.build().put("clusterIP", "None").put("ports", JsonArray.of(port)).build());
  }

  private static Failure failure(StepOutcome outcome) {
    assertThat(outcome).isInstanceOf(StepOutcome.Failed.class);
    return ((StepOutcome.Failed) outcome).failure();
  }
}
