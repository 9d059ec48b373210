package io.acko.domain.observation;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.PvcFixtures;
import io.acko.domain.TestCluster;
import io.acko.domain.admission.ValidatedSpec;
import io.acko.domain.failure.Reading;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterDefaults;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.status.ClusterStatus;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RecordedDefaultsTest {
  private final ObservedCluster running =
      TestCluster.stable(
              ClusterSpec.read(
                  TestCluster.spec(3)
                      .document()
                      .with("storage", PvcFixtures.storage("1Gi", false))))
          .withPvcs()
          .observed();

  @Test
  void clusterWithoutObjectsIsNew() {
    assertThat(defaultsWith(Stream.empty()).resolvesConflictsByTime()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"STATEFUL_SET", "CONFIG_MAP", "PERSISTENT_VOLUME_CLAIM"})
  void eachKindAloneKeepsTheDefaults(ObjectKind kind) {
    assertThat(defaultsWith(running.objects(kind)).resolvesConflictsByTime()).isTrue();
    assertThat(
            defaultsWith(running.objects(kind).map(RecordedDefaultsTest::fromAcko))
                .resolvesConflictsByTime())
        .isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"STATEFUL_SET", "CONFIG_MAP", "PERSISTENT_VOLUME_CLAIM"})
  void eachKindAloneKeepsThatTheClocksHaveAgreed(ObjectKind kind) {
    ClusterDefaults agreed = new ClusterDefaults("demo", 0).withAgreedClocks();
    JsonObject recorded = RecordedDefaults.annotations(running.resource().withDefaults(agreed));

    assertThat(defaultsWith(running.objects(kind).map(object -> annotated(object, recorded))))
        .isEqualTo(agreed);
  }

  @Test
  void olderClusterGetsAWarningAndNoAnnotation() {
    ClusterResource older = running.resource().withDefaults(new ClusterDefaults("demo", 0));

    assertThat(ValidatedSpec.of(older).warnings())
        .extracting(ValidationFinding::rule)
        .containsOnlyOnce(
            "conflict-resolution-by-generation",
            "pod-defaults-missing",
            "nsup-period-missing",
            "admin-port-missing");
    assertThat(RecordedDefaults.annotations(older)).isEqualTo(JsonObject.EMPTY);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "node-role.kubernetes.io/control-plane | true",
        "node-role.kubernetes.io/master | true",
        "node.kubernetes.io/microk8s-controlplane | true",
        "worker | false",
        "node-role.kubernetes.io/control-plane worker | false",
      })
  void onlyALoneControlPlaneIsASingleMachine(String labelOfEachNode, boolean expected) {
    ObservedCluster fresh = observedWith(Stream.empty()).withUnwatched(nodes(labelOfEachNode));

    assertThat(RecordedDefaults.of(fresh).singleMachine()).isEqualTo(expected);
  }

  @Test
  void unknownNodesAreNoSingleMachine() {
    assertThat(defaultsWith(Stream.empty()).requiresOwnMachines()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"STATEFUL_SET", "CONFIG_MAP", "PERSISTENT_VOLUME_CLAIM"})
  void laterNodesDoNotChangeTheRecordedChoice(ObjectKind kind) {
    JsonObject single =
        RecordedDefaults.annotations(
            running.resource().withDefaults(new ClusterDefaults("demo", 2, true)));
    ObservedCluster grown =
        observedWith(running.objects(kind).map(object -> annotated(object, single)))
            .withUnwatched(nodes("worker worker"));
    ObservedCluster shrunk =
        observedWith(running.objects(kind)).withUnwatched(nodes("node-role.kubernetes.io/master"));

    assertThat(RecordedDefaults.of(grown).singleMachine()).isTrue();
    assertThat(RecordedDefaults.of(shrunk).singleMachine()).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{} | pod-defaults-missing | podSpec.multiPodPerHost: false",
        "{monitoring: {enabled: true}} | exporter-registry-missing | docker.io/",
        "{aerospikeConfig: {namespaces: [{name: a, storage-engine: {type: device, file: /opt/aerospike/data/a, filesize: 1G}}]}}"
            + " | data-volume-missing | spec.storage.volumes",
      })
  void clusterOfTheFirstReleaseStaysValidAndIsToldWhatToAdd(
      String overlay, String rule, String setting) {
    ValidatedSpec validated = validatedAsFirstRelease(overlay);

    assertThat(validated.errors(/* running= */ false)).isEmpty();
    assertThat(validated.warnings())
        .filteredOn(warning -> warning.rule().equals(rule))
        .singleElement()
        .satisfies(warning -> assertThat(warning.fix()).contains(setting));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void choiceInTheSpecEndsTheWarningAboutMachines(boolean shares) {
    assertThat(validatedAsFirstRelease("{podSpec: {multiPodPerHost: " + shares + "}}").warnings())
        .extracting(ValidationFinding::rule)
        .doesNotContain("pod-defaults-missing");
  }

  private static ValidatedSpec validatedAsFirstRelease(String overlay) {
    ClusterSpec spec = ClusterSpec.read(Clusters.specDocument(3).overlaidBy(Doc.of(overlay)));
    return ValidatedSpec.of(
        TestCluster.stable(spec)
            .observed()
            .resource()
            .withStatus(ClusterStatus.NONE)
            .withDefaults(new ClusterDefaults("demo", 1)));
  }

  private static UnwatchedResources nodes(String labelOfEachNode) {
    List<KubernetesNodeAddresses> nodes =
        Stream.of(labelOfEachNode.split(" ", -1))
            .map(label -> JsonObject.of("labels", JsonObject.of(label, "")))
            .map(metadata -> KubernetesNodeAddresses.read(JsonObject.of("metadata", metadata)))
            .toList();
    return new UnwatchedResources(
        new TreeMap<>(),
        new Reading.Unknown<>("not requested"),
        new TreeMap<>(),
        Map.of(),
        new Reading.Known<>(nodes),
        new TreeMap<>(),
        new TreeMap<>());
  }

  private ClusterDefaults defaultsWith(Stream<ObservedObject> objects) {
    return RecordedDefaults.of(observedWith(objects));
  }

  private ObservedCluster observedWith(Stream<ObservedObject> objects) {
    SortedMap<ObjectRef, ObservedObject> all = new TreeMap<>();
    objects.forEach(object -> all.put(object.ref(), object));
    return ObservedCluster.of(
        running.resource().withStatus(ClusterStatus.NONE), all, List.of(), Map.of());
  }

  private static ObservedObject fromAcko(ObservedObject object) {
    return annotated(object, JsonObject.EMPTY);
  }

  private static ObservedObject annotated(ObservedObject object, JsonObject annotations) {
    JsonObject body =
        object
            .body()
            .with("metadata", object.body().map("metadata").with("annotations", annotations));
    return new ObservedObject(
        object.ref(), object.uid(), object.version(), object.owner(), false, body);
  }
}
