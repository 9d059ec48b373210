package io.acko.adapters.crd;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.yaml.InvalidYamlException;
import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.domain.ExternalTestFiles;
import io.acko.domain.admission.AdmissionOperation;
import io.acko.domain.admission.AdmissionRequest;
import io.acko.domain.admission.AdmissionResult;
import io.acko.domain.admission.SpecDefaulter;
import io.acko.domain.admission.SpecValidator;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that ACKO's samples are admitted unchanged, with the expected warnings. */
class AckoSamplesTest {
  /** The warning rules that each sample triggers. */
  private static final Map<String, List<String>> EXPECTED_WARNINGS =
      Map.ofEntries(
          Map.entry("aerospike-3node", List.of("log-file-not-rotated")),
          Map.entry(
              "aerospike-acl",
              List.of("config-security-ignored", "log-file-not-rotated", "acl-on-community")),
          Map.entry("aerospike-basic", List.of("log-file-not-rotated")),
          Map.entry(
              "aerospike-multirack", List.of("rack-namespaces-ignored", "racks-share-replicas")),
          Map.entry(
              "hard-rack", List.of("config-data-size-moved", "template-local-volume-unchecked")),
          Map.entry(
              "hard-rack-cluster", List.of("rack-namespaces-ignored", "config-data-size-ignored")),
          Map.entry("minimal", List.of("template-resources-not-guaranteed")),
          Map.entry("minimal-cluster", List.of("config-data-size-smallest", "memory-near-limit")),
          Map.entry(
              "minimal-cluster-slim", List.of("config-data-size-smallest", "memory-near-limit")),
          Map.entry(
              "soft-rack",
              List.of("template-resources-not-guaranteed", "template-local-volume-unchecked")),
          Map.entry(
              "soft-rack-cluster",
              List.of(
                  "rack-namespaces-ignored",
                  "config-data-size-moved",
                  "template-resources-not-guaranteed")));

  private static List<JsonObject> samples() throws IOException, InvalidYamlException {
    Optional<Path> directory = ExternalTestFiles.find("samples");
    Assumptions.assumeTrue(directory.isPresent(), "ACKO's samples are not available");
    List<JsonObject> samples = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory.get())) {
      for (Path file : files.sorted().toList()) {
        YamlCodec.read(file.toString(), Files.readString(file)).stream()
            .map(ParsedResource::object)
            .forEach(samples::add);
      }
    }
    return samples;
  }

  private static AdmissionRequest request(
      JsonObject sample, Map<String, ReadResult<JsonObject>> templates) {
    ValidatedResourceKind kind =
        sample.text("kind").equals(Optional.of(ValidatedResourceKind.TEMPLATE.text()))
            ? ValidatedResourceKind.TEMPLATE
            : ValidatedResourceKind.CLUSTER;
    AdmissionRequest request =
        AdmissionRequest.of(AdmissionOperation.CREATE, kind, Optional.empty(), sample)
            .withTemplates(templates);
    return request.withAfter(SpecDefaulter.applyDefaults(request));
  }

  @Test
  @Tag("B122")
  void ackoSamplesAreAdmittedUnchanged() throws IOException, InvalidYamlException {
    List<JsonObject> samples = samples();
    Map<String, ReadResult<JsonObject>> templates = new TreeMap<>();
    samples.stream()
        .filter(one -> one.text("kind").equals(Optional.of(ValidatedResourceKind.TEMPLATE.text())))
        .forEach(
            one ->
                templates.put(
                    one.text("metadata", "name").orElseThrow(), new ReadResult.Found<>(one)));
    Map<String, List<String>> warnings = new TreeMap<>();
    for (JsonObject sample : samples) {
      AdmissionResult admission = SpecValidator.validate(request(sample, templates));
      assertThat(admission).as("%s", admission).isInstanceOf(AdmissionResult.Allowed.class);
      warnings.put(
          sample.text("metadata", "name").orElseThrow(),
          admission.warnings().stream().map(ValidationFinding::rule).distinct().toList());
    }
    assertThat(warnings).isEqualTo(new TreeMap<>(EXPECTED_WARNINGS));
  }
}
