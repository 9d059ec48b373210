package io.acko.domain.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.PropertySeed;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonDiff;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.RandomDocuments;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.EffectiveSpec;
import io.acko.domain.spec.ObjectNames;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Defaulting is minimal and idempotent, and never overwrites a user's value. */
class SpecDefaulterTest {
  private static final long SEED = PropertySeed.VALUE;
  private static final ObjectNames NAMES = new ObjectNames(new ClusterKey("data", "demo"));

  private static JsonObject object(String spec) {
    return JsonObject.build()
        .put("metadata", Doc.of("{name: demo, namespace: data}"))
        .put("spec", Doc.of(spec))
        .build();
  }

  private static AdmissionRequest create(ValidatedResourceKind kind, String spec) {
    return AdmissionRequest.of(AdmissionOperation.CREATE, kind, Optional.empty(), object(spec));
  }

  private static List<String> defaultedPaths(AdmissionRequest request) {
    return JsonDiff.between(request.after(), SpecDefaulter.applyDefaults(request));
  }

  private static AdmissionRequest update(String before, String after) {
    return AdmissionRequest.of(
        AdmissionOperation.UPDATE,
        ValidatedResourceKind.CLUSTER,
        Optional.of(object(before)),
        object(after));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      value = {
        "CLUSTER | {monitoring: {enabled: true}} | {monitoring: {enabled: true, port: 9145}}",
        "CLUSTER | {monitoring: {enabled: true, port: 0, exporterImage: x}} | {monitoring: {enabled: true, port: 9145, exporterImage: x}}",
        "CLUSTER | {monitoring: {enabled: true, port: 1, exporterImage: x, serviceMonitor: {enabled: true}}} | {monitoring: {enabled: true, port: 1, exporterImage: x, serviceMonitor: {enabled: true, interval: 30s}}}",
        "CLUSTER | {monitoring: {enabled: false, serviceMonitor: {enabled: true}}} | {monitoring: {enabled: false, serviceMonitor: {enabled: true}}}",
        "CLUSTER | {podSpec: {hostNetwork: true}} | {podSpec: {hostNetwork: true, multiPodPerHost: false, dnsPolicy: ClusterFirstWithHostNet}}",
        "CLUSTER | {podSpec: {hostNetwork: true, multiPodPerHost: true, dnsPolicy: Default}} | {podSpec: {hostNetwork: true, multiPodPerHost: true, dnsPolicy: Default}}",
        "CLUSTER | {podSpec: text, monitoring: [a]} | {podSpec: text, monitoring: [a]}",
        "CLUSTER | {size: 3, aerospikeConfig: {network: {service: {port: 3000}}}} | {size: 3, aerospikeConfig: {network: {service: {port: 3000}}}}",
        "TEMPLATE | {scheduling: {}, storage: {}} | {scheduling: {}, storage: {volumeMode: Filesystem, accessModes: [ReadWriteOnce]}}",
        "TEMPLATE | {scheduling: {podAntiAffinityLevel: none}} | {scheduling: {podAntiAffinityLevel: none}}",
        "TEMPLATE | {monitoring: {enabled: true}} | {monitoring: {enabled: true}}",
      })
  @Tag("F129")
  void setsDefaults(ValidatedResourceKind kind, String given, String completed) {
    assertThat(SpecDefaulter.applyDefaults(create(kind, given))).isEqualTo(object(completed));
  }

  @Test
  @Tag("B098")
  void addsOnlyWhatIsMissing() {
    AdmissionRequest request =
        create(ValidatedResourceKind.CLUSTER, "{monitoring: {enabled: true, exporterImage: x}}");
    assertThat(defaultedPaths(request)).containsExactly("spec.monitoring.port");
  }

  /** Enabling a feature adds its defaults; an unrelated update must not restart pods. */
  @Test
  void unrelatedUpdateAddsNoDefaults() {
    String stored = "{podSpec: {hostNetwork: true}}";
    assertThat(defaultedPaths(update(stored, "{size: 2, podSpec: {hostNetwork: true}}"))).isEmpty();
    assertThat(defaultedPaths(update("{}", stored))).hasSize(2);
  }

  /** ACKO wrote these into the spec, so they are part of the configuration hash. */
  @Test
  void restoresAckoDefaultsThatAnUpdateDrops() {
    String written =
        """
        {aerospikeConfig: {service: {cluster-name: demo, proto-fd-max: 15000},
          network: {service: {port: 3000}, fabric: {port: 3001}, heartbeat: {port: 3002, mode: mesh}}}}
        """;
    assertThat(SpecDefaulter.applyDefaults(update(written, "{size: 2}")))
        .isEqualTo(object("{size: 2}").overlaidBy(object(written)));
    assertThat(
            SpecDefaulter.applyDefaults(update(written.replace("15000", "20000"), "{size: 2}"))
                .toString())
        .doesNotContain("proto-fd-max");
    assertThat(defaultedPaths(update("{}", "{size: 2}"))).isEmpty();
  }

  @Test
  void ackoDefaultsNeverOverrideKnownOrUnknownTemplate() {
    JsonObject before = object("{aerospikeConfig: {service: {proto-fd-max: 15000}}}");
    JsonObject after = object("{templateRef: {name: t}}");
    AdmissionRequest request =
        AdmissionRequest.of(
            AdmissionOperation.UPDATE, ValidatedResourceKind.CLUSTER, Optional.of(before), after);
    assertThat(defaultedPaths(request)).isEmpty();
    JsonObject template = object("{aerospikeConfig: {service: {proto-fd-max: 20000}}}");
    ReadResult<JsonObject> known = new ReadResult.Found<>(template);
    assertThat(defaultedPaths(request.withTemplates(Map.of("t", known)))).isEmpty();
    ReadResult<JsonObject> other = new ReadResult.Found<>(object("{}"));
    assertThat(defaultedPaths(request.withTemplates(Map.of("t", other)))).hasSize(1);
  }

  @Test
  @Tag("full")
  void defaultingIsIdempotent() {
    RandomDocuments documents = new RandomDocuments(new Random(SEED));
    List<RuleExample> examples = RuleExamples.all();
    for (int i = 0; i < 4000; i++) {
      AdmissionRequest request = examples.get(i % examples.size()).request();
      JsonObject after = documents.mutated(request.after()).asMap();
      AdmissionRequest one = request.withAfter(after);
      JsonObject completed = SpecDefaulter.applyDefaults(one);
      assertThat(SpecDefaulter.applyDefaults(one.withAfter(completed)))
          .as("-Dproperty.seed=%d, document %d", SEED, i)
          .isEqualTo(completed);

      assertThat(isPreserved(after, completed))
          .as("-Dproperty.seed=%d, document %d", SEED, i)
          .isTrue();
    }
  }

  /** Returns whether every user value is unchanged. Empty and zero values count as unset. */
  private static boolean isPreserved(JsonObject written, JsonObject completed) {
    return written.entries().entrySet().stream()
        .filter(one -> !one.getValue().isEmpty())
        .filter(one -> one.getValue().asText().filter(t -> t.isEmpty() || t.equals("0")).isEmpty())
        .allMatch(
            one ->
                one.getValue() instanceof JsonObject map
                    ? isPreserved(map, completed.map(one.getKey()))
                    : completed.get(one.getKey()).equals(Optional.of(one.getValue())));
  }

  @Test
  @Tag("F092")
  void defaultsNeverOverrideTemplate() {
    JsonObject template =
        Doc.of(
            """
            {aerospikeConfig: {service: {proto-fd-max: 4096}, network: {heartbeat: {mode: mesh, interval: 200}}},
              monitoring: {enabled: true, port: 9999, exporterImage: "own:1"}}
            """);
    ReadResult<JsonObject> known =
        new ReadResult.Found<>(JsonObject.build().put("spec", template).build());
    for (String before : List.of("{}", "{aerospikeConfig: {service: {proto-fd-max: 15000}}}")) {
      AdmissionRequest request =
          update(before, "{templateRef: {name: t}, podSpec: {hostNetwork: true}}")
              .withTemplates(Map.of("t", known));
      JsonObject completed = SpecDefaulter.applyDefaults(request).map("spec");
      JsonObject effective = EffectiveSpec.of(completed, template, NAMES);
      assertThat(effective.overlaidBy(template)).isEqualTo(effective);
    }
  }
}
