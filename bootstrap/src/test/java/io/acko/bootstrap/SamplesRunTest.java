package io.acko.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.schema.SchemaDefaults;
import io.acko.adapters.crd.yaml.InvalidYamlException;
import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.adapters.simulation.api.SimulatedCluster;
import io.acko.adapters.simulation.scenario.demo.PlanSimulation;
import io.acko.domain.ExternalTestFiles;
import io.acko.domain.admission.AdmissionOperation;
import io.acko.domain.admission.AdmissionRequest;
import io.acko.domain.admission.SpecDefaulter;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ConditionType;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that every sample becomes ready.
 *
 * <p>ACKO's samples need no Secrets, because their access control settings are ignored.
 */
class SamplesRunTest {
  private static final String COMPLETED = ClusterPhase.COMPLETED.text();

  @ParameterizedTest
  @MethodSource("ownSamples")
  @Tag("F182")
  void ownSamplesBecomeReady(Path sample) {
    SimulatedCluster.fromFile(sample)
        .run(cluster -> assertThat(cluster.start().phase()).isEqualTo(ClusterPhase.COMPLETED));
  }

  static List<Path> ownSamples() throws IOException, InvalidYamlException {
    List<Path> samples = new ArrayList<>();
    for (Path file : files(Path.of("samples"))) {
      if (resources(file).stream().anyMatch(SamplesRunTest::isCluster)) {
        samples.add(file);
      }
    }
    return samples;
  }

  // Two of ACKO's templates need host volumes.
  @Test
  @Tag("F093")
  @Tag("full")
  void ackoSamplesBecomeReadyWithTheirTemplates() throws IOException, InvalidYamlException {
    Optional<Path> samples = ExternalTestFiles.find("samples");
    Assumptions.assumeTrue(samples.isPresent(), "ACKO's samples are not available");

    assertThat(outcomes(samples.get()))
        .hasSize(8)
        .allSatisfy((name, end) -> assertThat(end).as(name).isEqualTo(COMPLETED));
  }

  /**
   * Returns the outcome of each cluster in a directory: ready, or the Ready condition's message.
   */
  private static Map<String, String> outcomes(Path directory)
      throws IOException, InvalidYamlException {
    Map<String, String> outcomes = new TreeMap<>();
    List<ParsedResource> all = read(directory);
    for (ParsedResource given : all) {
      if (isCluster(given)) {
        outcomes.put(given.name(), end(given, all));
      }
    }
    return outcomes;
  }

  private static List<ParsedResource> read(Path directory)
      throws IOException, InvalidYamlException {
    List<ParsedResource> all = new ArrayList<>();
    for (Path file : files(directory)) {
      all.addAll(resources(file));
    }
    return all;
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }

  private static List<ParsedResource> resources(Path file)
      throws IOException, InvalidYamlException {
    return YamlCodec.read(file.toString(), Files.readString(file));
  }

  private static boolean isCluster(ParsedResource resource) {
    return resource.kind().equals(ValidatedResourceKind.CLUSTER.text());
  }

  private static JsonObject values(ParsedResource template) {
    return SchemaDefaults.apply(CustomResourceDefinitions.TEMPLATES, template.object()).map("spec");
  }

  private static String end(ParsedResource given, List<ParsedResource> beside) {
    JsonObject object = SchemaDefaults.apply(CustomResourceDefinitions.CLUSTERS, given.object());
    JsonObject stored =
        SpecDefaulter.applyDefaults(
            AdmissionRequest.of(
                AdmissionOperation.CREATE,
                ValidatedResourceKind.CLUSTER,
                Optional.empty(),
                object));
    PlanSimulation scenarioFile = new PlanSimulation(new ClusterKey("data", given.name()), 1);
    beside.stream()
        .filter(one -> one.kind().equals(ValidatedResourceKind.TEMPLATE.text()))
        .forEach(one -> scenarioFile.template(one.name(), values(one)));
    scenarioFile.create(stored.map("spec"));
    return scenarioFile.isComplete()
        ? COMPLETED
        : scenarioFile.status().condition(ConditionType.READY).orElseThrow().message();
  }
}
