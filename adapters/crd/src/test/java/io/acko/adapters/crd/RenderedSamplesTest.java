package io.acko.adapters.crd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.acko.adapters.crd.mapping.ClusterMapping;
import io.acko.adapters.crd.yaml.InvalidYamlException;
import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.domain.ExternalTestFiles;
import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.conffile.ConfParser;
import io.acko.domain.aerospike.config.ConfigValidator;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.EffectiveSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.topology.PodSpecHash;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Compares the aerospike.conf of every sample with a golden file.
 *
 * <p>Run with {@code -Dgolden.write=true} to regenerate the files, then review the diff.
 */
class RenderedSamplesTest {
  private static final Path GOLDEN = Path.of("src/test/resources/rendered");
  private static final Path FROZEN = Path.of("src/test/resources/frozen-hashes.txt");
  private static final Path OWN_SAMPLES = Path.of("../../bootstrap/samples");
  private static final Optional<Path> ACKO_SAMPLES = ExternalTestFiles.find("samples");
  private static final KubernetesSerialization YAML = new KubernetesSerialization();

  @TestFactory
  Stream<DynamicTest> ownSamplesMatchGoldenFiles() {
    List<Path> samples = samples(OWN_SAMPLES);
    assertThat(samples).isNotEmpty();
    return samples.stream().map(RenderedSamplesTest::comparison);
  }

  @TestFactory
  Stream<DynamicTest> ackoSamplesMatchGoldenFiles() {
    Assumptions.assumeTrue(ACKO_SAMPLES.isPresent(), "ACKO's samples are not available");
    return samples(ACKO_SAMPLES.orElseThrow()).stream().map(RenderedSamplesTest::comparison);
  }

  /**
   * Never regenerate these hashes: a different hash restarts every pod after an operator upgrade.
   */
  @Test
  void sampleHashesAreUnchanged() throws IOException, InvalidYamlException {
    List<String> hashes = new ArrayList<>();
    Path frozen = Path.of("src/test/resources/hashed-samples");
    for (Path sample : samples(frozen)) {
      for (ClusterResource cluster : clusters(sample)) {
        ClusterSpec spec = effectiveSpec(cluster, frozen);
        for (Rack rack : spec.racks()) {
          hashes.add(
              "%s %s-%d pod=%s config=%s"
                  .formatted(
                      sample.getFileName(),
                      cluster.key().name(),
                      rack.id(),
                      PodSpecHash.digest(spec, rack),
                      ServerConfig.of(spec, rack).hash(cluster.names())));
        }
      }
    }
    assertThat(hashes)
        .as("a line of %s may change only together with its sample", FROZEN)
        .containsExactlyElementsOf(Files.readAllLines(FROZEN));
  }

  private static DynamicTest comparison(Path sample) {
    return dynamicTest(
        sample.getFileName().toString(),
        () -> {
          for (ClusterResource cluster : clusters(sample)) {
            ClusterSpec spec = effectiveSpec(cluster, sample.toAbsolutePath().getParent());
            assertThat(ValidationFinding.errors(ConfigValidator.findings(spec, cluster.names())))
                .isEmpty();
            for (Rack rack : spec.racks()) {
              String text = ServerConfig.of(spec, rack).render(cluster.names(), spec, List.of());
              assertThat(ConfParser.parse(text).known().map(ConfFile::text)).contains(text);
              compare(GOLDEN.resolve(cluster.key().name() + "-" + rack.id() + ".conf"), text);
            }
          }
        });
  }

  /** Returns the spec merged with its template, which is looked up in the folder. */
  private static ClusterSpec effectiveSpec(ClusterResource cluster, Path folder)
      throws IOException, InvalidYamlException {
    JsonObject spec = cluster.spec().document();
    Optional<String> template = spec.text("templateRef", "name");
    if (template.isEmpty()) {
      return cluster.spec();
    }
    for (Path file : samples(folder)) {
      for (ParsedResource one : YamlCodec.read(file.toString(), Files.readString(file))) {
        if (one.kind().equals("AerospikeClusterTemplate") && one.name().equals(template.get())) {
          JsonObject templateSpec = one.object().map("spec");
          return ClusterSpec.read(EffectiveSpec.of(spec, templateSpec, cluster.names()));
        }
      }
    }
    throw new IllegalStateException("no template " + template.get() + " in " + folder);
  }

  private static void compare(Path golden, String text) throws IOException {
    if (Boolean.getBoolean("golden.write")) {
      Files.createDirectories(GOLDEN);
      Files.writeString(golden, text);
    }
    assertThat(golden).content(UTF_8).isEqualTo(text);
  }

  /** Returns the AerospikeClusters in a file. */
  private static List<ClusterResource> clusters(Path sample) throws IOException {
    List<ClusterResource> clusters = new ArrayList<>();
    for (String document : Files.readString(sample).split("(?m)^---.*$", -1)) {
      if (document.contains("kind: AerospikeCluster\n")) {
        GenericKubernetesResource cluster =
            YAML.unmarshal(document, GenericKubernetesResource.class);
        if (cluster.getMetadata().getNamespace() == null) {
          cluster.getMetadata().setNamespace("data");
        }
        clusters.add(ClusterMapping.read(cluster));
      }
    }
    return clusters;
  }

  private static List<Path> samples(Path folder) {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
