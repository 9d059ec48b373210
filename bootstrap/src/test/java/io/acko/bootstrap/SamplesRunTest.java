package io.acko.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.schema.SchemaDefaults;
import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.crd.yaml.UnreadableTextException;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.adapters.simulation.scenario.story.PlanSimulation;
import io.acko.domain.Surroundings;
import io.acko.domain.admission.AdmissionOperation;
import io.acko.domain.admission.AdmissionRequest;
import io.acko.domain.admission.SpecDefaulter;
import io.acko.domain.admission.rules.ResourceKind;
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

/**
 * Every cluster that somebody may try first becomes ready.
 *
 * <p>Secrets are not needed: what the peer's samples say of users is without effect here, and told.
 */
class SamplesRunTest {
  private static final String COMPLETED = ClusterPhase.COMPLETED.text();

  @Test
  @Tag("F182")
  void ourOwnBecomeReady() throws IOException, UnreadableTextException {
    assertThat(ends(Path.of("samples")).values()).isNotEmpty().containsOnly(COMPLETED);
  }

  // Two of its templates want volumes of the host.
  @Test
  @Tag("F093")
  void thoseOfThePeerBecomeReadyWithTheirTemplates() throws IOException, UnreadableTextException {
    Optional<Path> samples = Surroundings.find("samples");
    Assumptions.assumeTrue(samples.isPresent(), "the samples are not here");

    assertThat(ends(samples.get()))
        .hasSize(8)
        .allSatisfy((name, end) -> assertThat(end).as(name).isEqualTo(COMPLETED));
  }

  /** By its name: that a cluster of a directory's files is ready, or what Ready says instead. */
  private static Map<String, String> ends(Path directory)
      throws IOException, UnreadableTextException {
    Map<String, String> ends = new TreeMap<>();
    List<ParsedResource> all = read(directory);
    for (ParsedResource given : all) {
      if (given.kind().equals(ResourceKind.CLUSTER.text())) {
        ends.put(given.name(), end(given, all));
      }
    }
    return ends;
  }

  private static List<ParsedResource> read(Path directory)
      throws IOException, UnreadableTextException {
    List<ParsedResource> all = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.sorted().toList()) {
        all.addAll(YamlCodec.read(file.toString(), Files.readString(file)));
      }
    }
    return all;
  }

  private static JsonObject values(ParsedResource template) {
    return SchemaDefaults.complete(CustomResourceDefinitions.TEMPLATES, template.object())
        .map("spec");
  }

  private static String end(ParsedResource given, List<ParsedResource> beside) {
    JsonObject object = SchemaDefaults.complete(CustomResourceDefinitions.CLUSTERS, given.object());
    JsonObject stored =
        SpecDefaulter.complete(
            AdmissionRequest.of(
                AdmissionOperation.CREATE, ResourceKind.CLUSTER, Optional.empty(), object));
    PlanSimulation rehearsal = new PlanSimulation(new ClusterKey("data", given.name()), 1);
    beside.stream()
        .filter(one -> one.kind().equals(ResourceKind.TEMPLATE.text()))
        .forEach(one -> rehearsal.template(one.name(), values(one)));
    rehearsal.create(stored.map("spec"));
    return rehearsal.isComplete()
        ? COMPLETED
        : rehearsal.status().condition(ConditionType.READY).orElseThrow().message();
  }
}
