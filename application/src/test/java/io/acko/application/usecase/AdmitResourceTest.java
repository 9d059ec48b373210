package io.acko.application.usecase;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.application.port.kubernetes.TemplateRepository;
import io.acko.application.port.runtime.CronCalendar;
import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.admission.AdmissionOperation;
import io.acko.domain.admission.AdmissionRequest;
import io.acko.domain.admission.AdmissionResult;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.Uid;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AdmitResourceTest {
  private static final CronCalendar NO_CRON = (_, _, _) -> new Reading.Unknown<>("not a schedule");
  private final List<String> asked = new ArrayList<>();

  private AdmitResource withTemplate(ReadResult<JsonObject> template) {
    TemplateRepository catalog =
        name -> {
          asked.add(name);
          return template;
        };
    return new AdmitResource(catalog, _ -> new ReadResult.NotFound<>(), NO_CRON);
  }

  private static AdmitResource withCluster(ReadResult<ObservedCluster> sighting) {
    ClusterObserver observer = _ -> sighting;
    return new AdmitResource(_ -> new ReadResult.NotFound<>(), observer, NO_CRON);
  }

  private static AdmissionRequest create(JsonObject spec) {
    return AdmissionRequest.of(
        AdmissionOperation.CREATE,
        ValidatedResourceKind.CLUSTER,
        Optional.empty(),
        JsonObject.build()
            .put("metadata", Doc.of("{name: demo, namespace: data}"))
            .put("spec", spec)
            .build());
  }

  private static JsonObject templated() {
    return Clusters.specDocument(3).without("size").overlaidBy(Doc.of("{templateRef: {name: t}}"));
  }

  private static ReadResult<JsonObject> template(String spec) {
    return new ReadResult.Found<>(JsonObject.build().put("spec", Doc.of(spec)).build());
  }

  @Test
  void looksUpOnlyReferencedTemplate() {
    assertThat(withTemplate(template("{size: 3}")).validate(create(templated())))
        .isInstanceOf(AdmissionResult.Allowed.class);
    assertThat(asked).containsExactly("t");
    asked.clear();
    withTemplate(template("{}")).validate(create(Clusters.specDocument(3)));
    assertThat(asked).isEmpty();
  }

  @Test
  void validatesTemplateValuesAndNamesTemplate() {
    AdmissionResult admission = withTemplate(template("{size: 1}")).validate(create(templated()));
    assertThat(((AdmissionResult.Denied) admission).findings())
        .singleElement()
        .satisfies(
            finding -> {
              assertThat(finding.rule()).isEqualTo("config-replication-factor");
              assertThat(finding.message()).contains("2 exceeds the cluster size of 1");
            });
    AdmissionResult enterprise =
        withTemplate(template("{size: 3, image: \"aerospike:ee-8.1.1.1\"}"))
            .validate(create(templated().without("image")));
    assertThat(((AdmissionResult.Denied) enterprise).findings())
        .extracting(ValidationFinding::text)
        .anyMatch(text -> text.contains("image-enterprise") && text.contains("template t"));
  }

  @Test
  void unavailableTemplateOnlyWarns() {
    for (ReadResult<JsonObject> reading :
        List.<ReadResult<JsonObject>>of(
            new ReadResult.Unknown<>("the cache is empty"), new ReadResult.NotFound<>())) {
      AdmissionResult admission = withTemplate(reading).validate(create(templated()));
      assertThat(admission).isInstanceOf(AdmissionResult.Allowed.class);
      assertThat(admission.warnings())
          .extracting(ValidationFinding::path)
          .containsExactly("spec.templateRef.name");
    }
  }

  @Test
  void fillsInDefaults() {
    JsonObject spec = Clusters.specDocument(3).overlaidBy(Doc.of("{podSpec: {hostNetwork: true}}"));
    AdmitResource admit = withTemplate(template("{}"));
    assertThat(admit.withDefaults(create(spec)).map("spec"))
        .isEqualTo(
            spec.overlaidBy(
                Doc.of("{podSpec: {multiPodPerHost: false, dnsPolicy: ClusterFirstWithHostNet}}")));
    AdmissionRequest complete = create(Clusters.specDocument(3));
    assertThat(admit.withDefaults(complete)).isEqualTo(complete.after());
  }

  /** An autoscaler must not scale a cluster below its replication factor. */
  @Test
  @Tag("F054")
  void validatesScaleLikeUpdate() {
    AdmitResource admit =
        withCluster(new ReadResult.Found<>(Clusters.bare(Clusters.resource(Clusters.spec(3)))));
    assertThat(admit.scale(Clusters.KEY, Clusters.UID, 2))
        .isInstanceOf(AdmissionResult.Allowed.class);
    assertThat(admit.scale(Clusters.KEY, Clusters.UID, 1))
        .isInstanceOf(AdmissionResult.Denied.class);
    assertThat(admit.scale(Clusters.KEY, Clusters.UID, 9))
        .isInstanceOf(AdmissionResult.Denied.class);
    assertThat(admit.scale(Clusters.KEY, Clusters.UID, 0))
        .isInstanceOf(AdmissionResult.Denied.class);
  }

  /** The autoscaler retries a denied request. */
  @Test
  void deniesScaleWhileClusterIsUnknown() {
    assertThat(
            withCluster(new ReadResult.Unknown<>("the caches are cold"))
                .scale(Clusters.KEY, Clusters.UID, 2))
        .isInstanceOfSatisfying(
            AdmissionResult.Denied.class,
            denied ->
                assertThat(denied.findings().getFirst().text())
                    .contains("has not read", "try again"));
  }

  @Test
  void scaleWithWrongUidRevealsNothing() {
    Uid guess = new Uid("guess");
    ObservedCluster cluster = Clusters.bare(Clusters.resource(Clusters.spec(3)));
    ClusterKey key = Clusters.KEY;
    for (int size : List.of(1, 3)) {
      assertThat(withCluster(new ReadResult.Found<>(cluster)).scale(key, guess, size))
          .isEqualTo(withCluster(new ReadResult.NotFound<>()).scale(key, guess, size))
          .isEqualTo(
              withCluster(new ReadResult.Unknown<>("a pod is too large")).scale(key, guess, size));
    }
  }
}
