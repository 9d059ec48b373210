package io.acko.adapters.kubernetes.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.kubernetes.ApiContractWorld;
import io.acko.adapters.kubernetes.client.ApiAnswer;
import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.ApiServer;
import io.acko.adapters.kubernetes.client.KubernetesClients;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.RequestTally;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.application.port.ClusterWriter;
import io.acko.application.port.ClusterWriterContract;
import io.acko.application.port.ContractWorld;
import io.acko.domain.cluster.ObjectKind;
import io.acko.domain.cluster.ObjectNames;
import io.acko.domain.cluster.ObjectRef;
import io.acko.domain.cluster.Uid;
import io.acko.domain.decision.Manifest;
import io.acko.domain.decision.Step;
import io.acko.domain.decision.StepOutcome;
import io.acko.domain.document.ListValue;
import io.acko.domain.document.MapValue;
import io.acko.domain.document.Value;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureKind;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.observation.ClusterResource;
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
class KubernetesClusterWriterTest extends ClusterWriterContract {
  private final ControlPlane controlPlane;
  private ApiContractWorld world;
  private KubernetesClient client;

  KubernetesClusterWriterTest(ControlPlane controlPlane) {
    this.controlPlane = controlPlane;
  }

  @BeforeEach
  void begin() {
    world = new ApiContractWorld(controlPlane);
    client =
        KubernetesClients.create(
            Optional.of(controlPlane.kubeconfig()),
            "test",
            Duration.ofSeconds(10),
            new RequestTally());
  }

  @AfterEach
  void end() {
    client.close();
    world.close();
  }

  @Override
  protected ContractWorld world() {
    return world;
  }

  @Override
  protected ClusterWriter writer() {
    return new KubernetesClusterWriter(api(), new KubernetesFailureMapper(), "acko");
  }

  @Test
  void aServiceThatBreaksARuleIsRefusedForGoodWithTheServersWords() {
    ClusterResource owner = world.createCluster();
    MapValue port = MapValue.build().put("name", "service").put("port", 70_000).build();

    Failure failure = failure(writer().write(owner, service(owner, "ports", ListValue.of(port))));

    assertThat(failure.reason()).isEqualTo(FailureReason.REFUSED_BY_API_SERVER);
    assertThat(failure.kind()).isEqualTo(FailureKind.PERMANENT);
    assertThat(failure.message()).contains("spec.ports[0].port").contains("70000");
  }

  @Test
  void aFieldThatNoSchemaKnowsIsRefusedForGoodAlthoughTheServerCallsItAnErrorOfItsOwn() {
    ClusterResource owner = world.createCluster();

    Failure failure = failure(writer().write(owner, service(owner, "prots", Value.of("none"))));

    assertThat(failure.reason()).isEqualTo(FailureReason.REFUSED_BY_API_SERVER);
    assertThat(failure.message()).contains(".spec.prots").contains("not declared in schema");
  }

  @Test
  void anObjectOfAnotherOwnerIsNamedWithThatOwner() {
    ClusterResource owner = world.createCluster();
    ClusterResource other = world.createCluster();
    ObjectRef name = owner.names().headlessService();
    world.create(
        owner.key(), Manifest.owned(other, name, Map.of(), MapValue.EMPTY, serviceContent()));

    Failure failure = failure(writer().write(owner, service(owner, "clusterIP", Value.of("None"))));

    assertThat(failure.reason()).isEqualTo(FailureReason.CONFLICTING_OWNER);
    assertThat(failure.message()).contains("AerospikeCluster/" + other.key().name());
  }

  @Test
  @Tag("B151")
  void whatIsBeingDeletedWithItsNamespaceIsNoFailure() {
    ClusterResource owner = world.createCluster(Map.of(), Set.of("example.com/hold"));
    world.client().namespaces().withName(world.namespace()).delete();

    assertThat(writer().write(owner, service(owner, "clusterIP", Value.of("None"))))
        .isInstanceOf(StepOutcome.Superseded.class);

    world
        .client()
        .genericKubernetesResources(
            ObjectKind.AEROSPIKE_CLUSTER.apiVersion(), ObjectKind.AEROSPIKE_CLUSTER.kind())
        .inNamespace(world.namespace())
        .withName(owner.key().name())
        .edit(
            resource -> {
              resource.getMetadata().setFinalizers(null);
              return resource;
            });
  }

  @Test
  void anObjectOfOursThatLostTheLabelByWhichTheCachesSelectGetsItBack() {
    ClusterResource owner = world.createCluster();
    Step.OnObject step = service(owner, "clusterIP", Value.of("None"));
    writer().write(owner, step);
    String name = owner.names().headlessService().name();
    var services = world.client().services().inNamespace(owner.key().namespace()).withName(name);
    services.edit(
        service -> {
          service.getMetadata().getLabels().remove(ObjectNames.NAME_LABEL);
          return service;
        });

    assertThat(writer().write(owner, step)).isInstanceOf(StepOutcome.Superseded.class);

    assertThat(services.get().getMetadata().getLabels())
        .containsEntry(ObjectNames.NAME_LABEL, ObjectNames.APPLICATION);
  }

  /** Two ports of one name are refused, and the peer's would stay beside ours. */
  @Test
  void whatThePeerWroteGoesWithTheFirstApplyAndWhatOthersAddedStays() {
    ClusterResource owner = world.createCluster();
    ApiPath path = ApiPath.of(owner.key(), owner.names().headlessService());
    Step.Apply before = service(owner, "publishNotReadyAddresses", Value.of(true));
    ApiPath all = ApiPath.collection(owner.key().namespace(), "v1", "services");
    api().create(all.with("fieldManager", "manager"), before.manifest().body());
    annotate(path, "somebody-else", "theirs");
    Service made = serviceOf(owner);
    MapValue port = MapValue.build().put("name", "service").put("port", 4000).build();
    Step.Apply change =
        new Step.Apply(
            service(owner, "ports", ListValue.of(port)).manifest(),
            Optional.of(new Uid(made.getMetadata().getUid())));

    assertThat(writer().rehearse(owner, change)).isEmpty();
    assertThat(writer().write(owner, change)).isInstanceOf(StepOutcome.Done.class);

    Service now = serviceOf(owner);
    assertThat(made.getSpec().getPublishNotReadyAddresses()).isTrue();
    assertThat(now.getSpec().getPorts()).extracting(ServicePort::getPort).containsExactly(4000);
    assertThat(now.getSpec().getPublishNotReadyAddresses()).isNotEqualTo(true);
    assertThat(now.getMetadata().getAnnotations()).containsKey("theirs");
    assertThat(now.getMetadata().getUid()).isEqualTo(made.getMetadata().getUid());
  }

  @Test
  void whatAProgramOfThePeersNameAddsToAnObjectOfOursStays() {
    ClusterResource owner = world.createCluster();
    Step.Apply step = service(owner, "clusterIP", Value.of("None"));
    writer().write(owner, step);
    annotate(ApiPath.of(owner.key(), owner.names().headlessService()), "manager", "theirs");

    Uid uid = new Uid(serviceOf(owner).getMetadata().getUid());
    writer().write(owner, new Step.Apply(step.manifest(), Optional.of(uid)));

    assertThat(serviceOf(owner).getMetadata().getAnnotations()).containsKey("theirs");
  }

  private void annotate(ApiPath path, String manager, String key) {
    MapValue metadata = MapValue.EMPTY.with("annotations", MapValue.ofTexts(Map.of(key, "so")));
    ApiAnswer answer =
        api()
            .patch(
                path.with("fieldManager", manager),
                ApiServer.Form.MERGE_PATCH,
                MapValue.EMPTY.with("metadata", metadata));
    assertThat(answer).isInstanceOf(ApiAnswer.Accepted.class);
  }

  private Service serviceOf(ClusterResource owner) {
    return world
        .client()
        .services()
        .inNamespace(owner.key().namespace())
        .withName(owner.names().headlessService().name())
        .get();
  }

  private ApiServer api() {
    return new ApiServer(client, Duration.ofSeconds(10));
  }

  private static Step.Apply service(ClusterResource owner, String field, Value value) {
    MapValue content = serviceContent();
    return new Step.Apply(
        Manifest.owned(
            owner,
            owner.names().headlessService(),
            owner.names().labels(),
            MapValue.EMPTY,
            content.with("spec", content.map("spec").with(field, value))),
        Optional.empty());
  }

  private static MapValue serviceContent() {
    MapValue port = MapValue.build().put("name", "service").put("port", 3000).build();
    return MapValue.EMPTY.with(
        "spec", MapValue.build().put("clusterIP", "None").put("ports", ListValue.of(port)).build());
  }

  private static Failure failure(StepOutcome outcome) {
    assertThat(outcome).isInstanceOf(StepOutcome.Failed.class);
    return ((StepOutcome.Failed) outcome).failure();
  }
}
