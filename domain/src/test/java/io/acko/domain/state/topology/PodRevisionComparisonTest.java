package io.acko.domain.state.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.Statuses;
import io.acko.domain.TestCluster;
import io.acko.domain.TestPod;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.TemplateResolution;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.TemplateSnapshot;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.RestartReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodRevisionComparisonTest {
  private static final String PEERS = "9f86d081884c7d65";

  private static Map<String, RestartReason> superseded(JsonObject changed) {
    TestCluster cluster = TestCluster.stable(1).withSpec(ClusterSpec.read(changed));
    return PodRevisionComparison.of(cluster.observed()).outdated();
  }

  private static JsonObject document() {
    return TestCluster.spec(1).document();
  }

  @Test
  void dynamicallyChangedPodIsPendingOnlyWithAnOlderTemplate() {
    TestCluster cluster = TestCluster.stable(3);
    cluster
        .pod("demo-0-0")
        .marked(
            "changed",
            cluster.observed().pods().getFirst().containers().containerRunId().orElseThrow());
    ObservedPod pod = cluster.observed().pods().getFirst();
    ObservedPod.Revision made = pod.revision();
    DesiredRevision desired =
        new DesiredRevision(
            made.image(),
            "changed",
            made.podSpecHash(),
            made.templateHash(),
            Optional.of("next"),
            Optional.empty(),
            "");

    assertThat(desired.hasNewerTemplateThan(pod)).isFalse();
    assertThat(desired.hasNewerTemplateThan(TestPod.from(pod).templateHash("older").build()))
        .isTrue();
  }

  @Test
  @Tag("B046")
  @Tag("B115")
  void imageConfigOrPodSpecChangeOutdatesPod() {
    assertThat(superseded(document())).isEmpty();
    assertThat(superseded(document().with("image", JsonValue.of("aerospike:ce-8.1.2.0"))))
        .containsEntry("demo-0-0", RestartReason.IMAGE_CHANGED);
    assertThat(superseded(TestCluster.changed(TestCluster.spec(1)).document()))
        .containsEntry("demo-0-0", RestartReason.CONFIG_CHANGED);
    JsonObject pod = JsonObject.build().put("serviceAccountName", "db").build();
    assertThat(superseded(document().with("podSpec", pod)))
        .containsEntry("demo-0-0", RestartReason.POD_SPEC_CHANGED);
    JsonObject access = JsonObject.build().put("accessType", "hostInternal").build();
    assertThat(superseded(document().with("aerospikeNetworkPolicy", access)))
        .containsEntry("demo-0-0", RestartReason.POD_SPEC_CHANGED);
  }

  @ParameterizedTest
  @CsvSource({
    "mirror.example:5000/library/aerospike:ce-8.1.1.1, false",
    "aerospike:ce-8.1.1.1@sha256:1.2.3.4, false",
    "10.0.0.1:5000/library/aerospike@sha256:abc, false",
    "internal/db:8.1.1.1-hardened, false",
    "internal/db:approved, false",
    "mirror.example/aerospike:ce-8.1.1.10, true",
    "aerospike:ce-8.0.0.1@sha256:abc, true"
  })
  void onlyAnotherServerVersionOutdatesAPodWithTheDesiredHashes(String image, boolean outdated) {
    DesiredRevision desired =
        new DesiredRevision(
            "aerospike:ce-8.1.1.1", "c", "p", "", Optional.of("new"), Optional.empty(), "");
    TestPod pod = TestPod.named("demo-0-0");

    assertThat(desired.restartReason(pod.revision("old", image, "c", "p").build()).isPresent())
        .isEqualTo(outdated);
    assertThat(desired.restartReason(pod.revision("new", image, "c", "p").build())).isEmpty();
  }

  @Test
  void unrelatedChangeOutdatesNoPod() {
    JsonObject order = JsonObject.build().put("podManagementPolicy", "OrderedReady").build();
    assertThat(superseded(document().with("podSpec", order))).isEmpty();
    assertThat(superseded(document().with("disablePDB", JsonValue.of(true)))).isEmpty();
    assertThat(superseded(document().with("maxUnavailable", JsonValue.of(2)))).isEmpty();
    assertThat(superseded(document().with("paused", JsonValue.of(true)))).isEmpty();
  }

  @Test
  void mismatchedFileOutdatesPodOnlyWhenConfigMapMatches() {
    TestCluster first = TestCluster.stable(1);
    String madeFor =
        ServerConfig.of(first.spec(), Rack.IMPLICIT).hash(new ObjectNames(Clusters.KEY));
    ClusterSpec changed = TestCluster.changed(first.spec());
    first
        .pod("demo-0-0")
        .marked(
            madeFor
                + "+"
                + ServerConfig.of(changed, Rack.IMPLICIT).hash(new ObjectNames(Clusters.KEY)),
            "run-1");
    ObservedCluster second = first.copy().withSpec(changed).observed();
    ObservedObject file = second.object(second.resource().names().configMap(0)).orElseThrow();

    assertThat(PodRevisionComparison.of(first.copy().withObject(file).observed()).outdated())
        .isEmpty();
    for (ObservedCluster agreed : List.of(first.observed(), second)) {
      assertThat(PodRevisionComparison.of(agreed).outdated())
          .containsEntry("demo-0-0", RestartReason.CONFIG_CHANGED);
    }
  }

  @Test
  void largerPvcCausesNoRestart() {
    assertThat(PodSpecHash.digest(claim("10Gi"), Rack.IMPLICIT))
        .isEqualTo(PodSpecHash.digest(claim("20Gi"), Rack.IMPLICIT))
        .isNotEqualTo(PodSpecHash.digest(TestCluster.spec(1), Rack.IMPLICIT));
  }

  private static ClusterSpec claim(String size) {
    JsonObject source =
        JsonObject.build()
            .put("persistentVolume", JsonObject.build().put("size", size).build())
            .build();
    JsonObject volume = JsonObject.build().put("name", "data").put("source", source).build();
    JsonObject storage = JsonObject.build().put("volumes", JsonArray.of(volume)).build();
    return ClusterSpec.read(document().with("storage", storage));
  }

  /** A different hash of the same spec would restart every cluster at an upgrade. */
  @Test
  void podSpecHashIsFrozen() {
    assertThat(PodSpecHash.digest(Clusters.spec(3), Rack.IMPLICIT)).isEqualTo("71249cfe0f18c141");
    assertThat(PodSpecHash.digest(claim("10Gi"), Rack.IMPLICIT)).isEqualTo("0623de89c9388134");
  }

  @Test
  void operatorUpgradeIsPendingWithoutRestart() {
    TestCluster cluster = TestCluster.stable(2);
    PodRevisionComparison revisions = PodRevisionComparison.of(cluster.observed());
    assertThat(revisions.outdated()).isEmpty();
    // The pods have an older revision than the StatefulSet.
    assertThat(revisions.pending()).containsExactly("demo-0-0", "demo-0-1");
  }

  @Test
  void takeoverCausesNoRestartButLaterChangeDoes() {
    ObservedCluster peers = ofAcko(ClusterStatus.NONE);
    ObservedCluster ours = taken(peers);
    assertThat(PodRevisionComparison.of(ours).outdated()).isEmpty();

    ObservedCluster again = taken(ours);
    assertThat(again.objects()).as("nothing is written twice").isEqualTo(ours.objects());

    JsonObject pod = JsonObject.build().put("serviceAccountName", "db").build();
    ClusterSpec other = ClusterSpec.read(Clusters.specDocument(2).with("podSpec", pod));
    ObservedCluster changed = taken(ours.withResource(Clusters.resource(other)));
    assertThat(PodRevisionComparison.of(changed).outdated())
        .containsOnlyKeys("demo-0-0", "demo-0-1")
        .containsValue(RestartReason.POD_SPEC_CHANGED);
  }

  @Test
  void appliesChangeMadeBeforeTakeover() {
    JsonObject pod = JsonObject.build().put("serviceAccountName", "db").build();
    JsonObject last = Clusters.specDocument(2).with("podSpec", pod);
    ClusterStatus applied = Statuses.applied(ClusterStatus.NONE, last);
    assertThat(PodRevisionComparison.of(taken(ofAcko(applied))).outdated())
        .containsOnlyKeys("demo-0-0", "demo-0-1");
  }

  @Test
  void appliesRackChangeMadeBeforeTakeover() {
    JsonObject last =
        Clusters.specDocument(2).overlaidBy(Doc.of("{rackConfig: {racks: [{id: 0, zone: a}]}}"));
    ClusterStatus applied = Statuses.applied(ClusterStatus.NONE, last);
    assertThat(PodRevisionComparison.of(taken(ofAcko(applied))).outdated())
        .containsOnlyKeys("demo-0-0", "demo-0-1");
  }

  /** ACKO stores the applied spec without the template's values. */
  @Test
  void takeoverWithTemplateCausesNoRestart() {
    JsonObject whole = Clusters.specDocument(2);
    JsonObject written =
        whole
            .without("image")
            .without("size")
            .with("templateRef", JsonObject.build().put("name", "small").build());
    JsonObject values = JsonObject.build().put("image", whole.get("image")).put("size", 2).build();
    TemplateSnapshot copy = new TemplateSnapshot("small", "7", Clusters.NOON, true, values);
    ObservedCluster peers = ofAcko(Statuses.withTemplateSnapshot(ClusterStatus.NONE, copy));
    ClusterStatus stored = Statuses.applied(peers.resource().status(), written);
    ClusterResource resource =
        Clusters.resource(ClusterSpec.read(written), 1, stored)
            .with(new TemplateResolution.Applied(copy));

    ObservedCluster ours = taken(peers.withResource(resource));

    assertThat(PodRevisionComparison.of(ours).outdated()).isEmpty();
    assertThat(resource.with(new TemplateResolution.Applied(copy))).isEqualTo(resource);
  }

  /** Returns the observation after the operator's writes. */
  private static ObservedCluster taken(ObservedCluster before) {
    List<WriteStep> steps =
        new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT)
            .plan(TestCluster.withPassedPreflights(before), Clusters.NOON)
            .plan()
            .steps();
    return Clusters.after(before, steps);
  }

  private static ObservedCluster ofAcko(ClusterStatus status) {
    ClusterSpec spec = Clusters.spec(2);
    ClusterResource resource = Clusters.resource(spec, 1, status);
    String config = ServerConfig.of(spec, Rack.IMPLICIT).hash(new ObjectNames(Clusters.KEY));
    JsonObject annotations =
        JsonObject.build()
            .put(ObjectNames.CONFIG_HASH, config)
            .put(ObjectNames.POD_SPEC_HASH, PEERS)
            .build();
    JsonObject template =
        JsonObject.build()
            .put("metadata", JsonObject.build().put("annotations", annotations).build())
            .build();
    JsonObject body =
        JsonObject.build()
            .put("spec", JsonObject.build().put("replicas", 2).put("template", template).build())
            .build();
    assertThat(body.at("metadata", "annotations", Manifest.DIGEST)).isEmpty();
    ObjectRef set = new ObjectRef(ObjectKind.STATEFUL_SET, "demo-0");
    TreeMap<ObjectRef, ObservedObject> objects = new TreeMap<>();
    objects.put(
        set,
        new ObservedObject(
            set,
            new Uid("uid-set"),
            new ResourceVersion("90"),
            Optional.of(Clusters.UID),
            false,
            body));
    List<ObservedPod> pods = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      pods.add(ackoPod("demo-0-" + i, spec, config));
    }
    return ObservedCluster.of(resource, objects, pods, Map.of());
  }

  private static ObservedPod ackoPod(String name, ClusterSpec spec, String config) {
    return TestPod.named(name).revision("demo-0-5d9f7", spec.image(), config, PEERS).build();
  }

  @Test
  void storedAliasAcceptsOnlyItsTwoHashes() {
    ClusterSpec spec =
        ClusterSpec.read(document().overlaidBy(Doc.of("{podSpec: {metadata: {labels: {a: b}}}}")));
    String own = PodSpecHash.digest(spec, Rack.IMPLICIT);
    ClusterResource resource = Clusters.resource(spec);
    JsonObject body =
        Doc.of(
            "{metadata: {annotations: {acko.io/adopted-podspec-hash: %s=%s}}, spec: {template: {metadata: {annotations: {acko.io/podspec-hash: %2$s}}}}}"
                .formatted(PEERS, own));
    ObservedObject set =
        new ObservedObject(
            resource.names().statefulSet(0),
            new Uid("s"),
            new ResourceVersion("1"),
            Optional.empty(),
            false,
            body);

    DesiredRevision desired = DesiredRevision.of(resource, Rack.IMPLICIT, set);

    assertThat(desired.podSpecHash()).isEqualTo(own);
    assertThat(List.of(PEERS, own, "other"))
        .filteredOn(hash -> desired.hasPodSpecOf(TestPod.named("p").podSpecHash(hash).build()))
        .containsExactly(PEERS, own);
  }
}
