package io.acko.bootstrap.endtoend;

import static io.acko.bootstrap.endtoend.OperatorFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.adapters.testkit.cluster.Clusters;
import io.acko.adapters.testkit.controlplane.AuditEntry;
import io.acko.adapters.testkit.controlplane.AuditLog;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.domain.FrozenRelease;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Restores the CRDs and objects of a release, and then upgrades to this build. */
@WithControlPlane(exclusive = true)
class OperatorUpgradeTest {
  private static final List<String> SAMPLES = List.of("file-3", "templated");
  private static final String TEMPLATE = "AerospikeClusterTemplate";
  private static final String CLUSTER = "AerospikeCluster";

  @AutoClose private final OperatorFixture rig;

  /** The UID that each frozen object has now, by its frozen UID. */
  private final Map<String, String> uids = new HashMap<>();

  OperatorUpgradeTest(ControlPlane controlPlane) {
    rig = new OperatorFixture(controlPlane);
    rig.stopOperator();
  }

  /** On the commit of a release, the second one is its predecessor. */
  static Stream<FrozenRelease> lastTwoReleases() {
    return FrozenRelease.all().stream().limit(2);
  }

  @ParameterizedTest
  @MethodSource("lastTwoReleases")
  void upgradeRestartsNoPodAndKeepsTheStatus(FrozenRelease release)
      throws IOException, InterruptedException {
    String space = createNamespace(rig, release);
    List<JsonObject> frozen =
        release.read("objects").stream().map(JsonConverter::parseObject).toList();
    List<JsonObject> clusters = frozen.stream().filter(one -> kind(one).equals(CLUSTER)).toList();
    assertThat(clusters).isNotEmpty();
    try {
      release.read("crds").forEach(crd -> rig.client.resource(crd).serverSideApply());
      frozen.forEach(this::restore);
      clusters.forEach(cluster -> patch(cluster, "status", cluster.map("status")));
      await("ready pods").atMost(TIMEOUT).until(() -> arePodsReady(space));
      SortedMap<String, String> objects = ObjectUids.of(rig, space);
      List<JsonObject> before = clusters.stream().map(this::stored).toList();
      AuditLog.Mark begin = rig.controlPlane.auditLog().mark();

      OperatorFixture.installCrds(rig.client);
      assertThat(clusters.stream().map(this::stored)).isEqualTo(before);
      rig.startOperatorAlsoFor(space);
      await("a reconcile of each cluster")
          .atMost(TIMEOUT)
          .until(() -> before.stream().allMatch(this::isReconciled));
      IdleAssertions.assertNoWrites(rig);

      assertThat(rig.writes(begin)).filteredOn(AuditEntry::isRemoval).isEmpty();
      assertThat(ObjectUids.of(rig, space)).containsAllEntriesOf(objects);
      for (JsonObject old : before) {
        JsonObject now = stored(old);
        assertThat(now.map("spec")).isEqualTo(old.map("spec"));
        assertThat(now.text("status", "phase")).contains("Completed");
        assertThat(now.at("status", "templateSnapshot", "spec"))
            .isEqualTo(old.at("status", "templateSnapshot", "spec"));
      }
    } finally {
      OperatorFixture.installCrds(rig.client);
      delete(rig, space, frozen);
    }
  }

  /** Creates an object with its frozen fields and field managers. */
  private void restore(JsonObject frozen) {
    Resource<GenericKubernetesResource> resource = resource(rig, withCurrentUids(frozen));
    JsonObject metadata = frozen.map("metadata");
    if (kind(frozen).equals("Pod")) {
      // The frozen StatefulSet creates it.
      await(metadata + " to be created").atMost(TIMEOUT).until(resource::get, Objects::nonNull);
      patch(frozen, "metadata", JsonObject.of("annotations", metadata.map("annotations")));
    } else {
      resource.create();
      patch(frozen, "metadata", JsonObject.of("managedFields", metadata.list("managedFields")));
    }
    uids.put(metadata.text("uid").orElseThrow(), resource.get().getMetadata().getUid());
  }

  private void patch(JsonObject object, String section, JsonObject value) {
    Resource<GenericKubernetesResource> resource = resource(rig, object);
    (section.equals("status") ? resource.subresource(section) : resource)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            JsonPrinter.print(withCurrentUids(JsonObject.of(section, value))));
  }

  private JsonObject withCurrentUids(JsonObject frozen) {
    String text = JsonPrinter.print(frozen);
    for (Map.Entry<String, String> uid : uids.entrySet()) {
      text = text.replace(uid.getKey(), uid.getValue());
    }
    return JsonConverter.parseObject(text);
  }

  private JsonObject stored(JsonObject object) {
    return JsonConverter.fromModel(resource(rig, object).get());
  }

  private boolean arePodsReady(String space) {
    return rig.client.pods().inNamespace(space).list().getItems().stream()
        .allMatch(PodWatch::isReady);
  }

  /** The frozen status is complete already, so only a newer one counts. */
  private boolean isReconciled(JsonObject before) {
    GenericKubernetesResource now = resource(rig, before).get();
    String frozenTime = before.text("status", "lastReconcileTime").orElseThrow();
    return !frozenTime.equals(now.get("status", "lastReconcileTime")) && Clusters.isSettled(now);
  }

  /** Runs the samples and writes their objects, in the order in which they can be restored. */
  @BeforeAll
  static void freeze(ControlPlane controlPlane) throws IOException, InterruptedException {
    if (FrozenRelease.toFreeze().isEmpty()) {
      return;
    }
    FrozenRelease release = FrozenRelease.toFreeze().get();
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      rig.stopOperator();
      String space = createNamespace(rig, release);
      rig.startOperatorAlsoFor(space);
      List<HasMetadata> applied = new ArrayList<>();
      for (String sample : SAMPLES) {
        try (var yaml = Files.newInputStream(Path.of("samples", sample + ".yaml"))) {
          applied.addAll(rig.client.load(yaml).inNamespace(space).serverSideApply());
        }
        await(sample).atMost(TIMEOUT).until(() -> rig.isConverged(space, sample));
      }
      IdleAssertions.assertNoWrites(rig);
      List<JsonObject> objects =
          Stream.of(
                  applied.stream().map(one -> rig.client.resource(one).get()).toList(),
                  rig.client.configMaps().inNamespace(space).list().getItems(),
                  rig.client.services().inNamespace(space).list().getItems(),
                  rig.client
                      .policy()
                      .v1()
                      .podDisruptionBudget()
                      .inNamespace(space)
                      .list()
                      .getItems(),
                  rig.client.network().v1().networkPolicies().inNamespace(space).list().getItems(),
                  rig.client.persistentVolumeClaims().inNamespace(space).list().getItems(),
                  rig.client.apps().statefulSets().inNamespace(space).list().getItems(),
                  rig.client.pods().inNamespace(space).list().getItems())
              .flatMap(List::stream)
              .filter(object -> !object.getMetadata().getName().startsWith("kube-"))
              .map(object -> portable(JsonConverter.fromModel(object)))
              .toList();
      release.freeze("objects", objects);
      delete(rig, space, objects);
      await("the deletion of " + space)
          .atMost(TIMEOUT)
          .until(() -> rig.client.namespaces().withName(space).get() == null);
    }
  }

  /** Removes what the API server, the controllers and the kubelet assign. */
  private static JsonObject portable(JsonObject object) {
    JsonObject metadata = object.map("metadata").without("resourceVersion");
    JsonObject rest = object.with("metadata", metadata).without("status");
    return switch (kind(object)) {
      case CLUSTER -> rest.with("status", object.map("status"));
      case "Pod" -> rest.without("spec").with("metadata", metadata.without("managedFields"));
      case "PersistentVolumeClaim" ->
          rest.with("spec", object.map("spec").without("volumeName"))
              .with(
                  "metadata",
                  metadata.with(
                      "annotations",
                      metadata.map("annotations").without("pv.kubernetes.io/bind-completed")));
      default -> rest;
    };
  }

  /** The name is fixed, because it is part of the configuration of the pods. */
  private static String createNamespace(OperatorFixture rig, FrozenRelease release) {
    String name = "release-" + release.version().replace('.', '-');
    rig.client
        .resource(new NamespaceBuilder().withNewMetadata().withName(name).endMetadata().build())
        .create();
    return name;
  }

  private static void delete(OperatorFixture rig, String space, List<JsonObject> objects) {
    rig.stopOperator();
    for (JsonObject object : objects) {
      if (List.of(CLUSTER, TEMPLATE).contains(kind(object))
          && resource(rig, object).get() != null) {
        resource(rig, object)
            .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"finalizers\":null}}");
        resource(rig, object).delete();
      }
    }
    rig.client.namespaces().withName(space).delete();
  }

  private static Resource<GenericKubernetesResource> resource(
      OperatorFixture rig, JsonObject object) {
    JsonObject unstored = object.with("metadata", object.map("metadata").without("uid"));
    return rig.client.resource(JsonConverter.toModel(unstored, GenericKubernetesResource.class));
  }

  private static String kind(JsonObject object) {
    return object.text("kind").orElseThrow();
  }
}
