package io.acko.domain.observation;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.PvcFixtures;
import io.acko.domain.TestCluster;
import io.acko.domain.admission.ValidatedSpec;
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

  @Test
  void olderClusterOnPvcsIsToldItsMinimumSize() {
    ClusterResource older =
        TestCluster.stable(Clusters.persistent(5))
            .observed()
            .resource()
            .withDefaults(new ClusterDefaults("demo", 0));

    assertThat(ValidatedSpec.of(older).warnings())
        .filteredOn(warning -> warning.rule().equals("min-cluster-size-missing"))
        .singleElement()
        .satisfies(warning -> assertThat(warning.text()).contains("set it to 4"));
  }

  private ClusterDefaults defaultsWith(Stream<ObservedObject> objects) {
    SortedMap<ObjectRef, ObservedObject> all = new TreeMap<>();
    objects.forEach(object -> all.put(object.ref(), object));
    return RecordedDefaults.of(
        ObservedCluster.of(
            running.resource().withStatus(ClusterStatus.NONE), all, List.of(), Map.of()));
  }

  private static ObservedObject fromAcko(ObservedObject object) {
    JsonObject body =
        object.body().with("metadata", object.body().map("metadata").without("annotations"));
    return new ObservedObject(
        object.ref(), object.uid(), object.version(), object.owner(), false, body);
  }
}
