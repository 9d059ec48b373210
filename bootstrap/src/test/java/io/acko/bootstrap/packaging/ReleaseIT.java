package io.acko.bootstrap.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.cluster.RequiredPrograms;
import io.acko.adapters.testkit.controlplane.ChildProcess;
import io.acko.adapters.testkit.controlplane.FreePort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs {@code .ci/release} with a local registry and a temporary signing key. */
@Tag("full")
class ReleaseIT {
  private static final JsonMapper JSON = new JsonMapper();
  private static final Path SCRIPT = Path.of("..", ".ci", "release").toAbsolutePath();
  private static final Path BUILD = Path.of("target", "image").toAbsolutePath();
  private static final String REGISTRY = "localhost:" + FreePort.next();
  private static final String IMAGE = REGISTRY + "/some-owner/some-repo";
  private static final String CHART = REGISTRY + "/some-owner/charts/acko";

  /** cosign reads its options from the environment too. These keep it off the network. */
  private static final String PUBLISH =
      "COSIGN_KEY=cosign.key COSIGN_PASSWORD= COSIGN_USE_SIGNING_CONFIG=false"
          + " COSIGN_TLOG_UPLOAD=false '%s' publish %s Some-Owner/Some-Repo '%s' %s";

  private static final String KEY = " --key cosign.pub --insecure-ignore-tlog ";

  @TempDir static Path folder;

  private static ChildProcess registry;
  private static String version;
  private static String digest;

  @BeforeAll
  static void publishes() throws IOException, InterruptedException {
    RequiredPrograms.need("the release tests ARE SKIPPED", "crane", "cosign", "helm");
    registry =
        ChildProcess.start(
            Path.of("crane"), List.of("registry", "serve", "--address", REGISTRY), folder);
    JsonNode sbom = JSON.readTree(Path.of("target", "acko-sbom.json").toFile());
    version = sbom.at("/metadata/component/version").asString();
    // DistributionIT tests the real archive.
    output("mkdir assets; echo cli >assets/acko-" + version + "-linux-amd64.tar.gz");
    output("COSIGN_PASSWORD= cosign generate-key-pair");
    await()
        .atMost(Duration.ofMinutes(1))
        .failFast(() -> registry.check(folder))
        .until(() -> run("crane catalog " + REGISTRY).code() == 0);

    output(PUBLISH.formatted(SCRIPT, REGISTRY, BUILD, "assets"));
    digest = output("crane digest " + IMAGE + ":" + version);
  }

  @AfterAll
  static void stopsRegistry() {
    if (registry != null) {
      registry.kill();
    }
  }

  @Test
  void tagHasTheBuiltImageOfEachPlatform() throws IOException, InterruptedException {
    assertThat(output("crane ls " + IMAGE).lines().filter(tag -> !tag.startsWith("sha256-")))
        .containsExactly(version);
    for (String arch : List.of("amd64", "arm64")) {
      assertThat(output("crane digest --platform linux/%s %s@%s".formatted(arch, IMAGE, digest)))
          .isEqualTo(output("crane digest --tarball '%s/image-%s.tar'".formatted(BUILD, arch)));
    }
  }

  @Test
  void imageChartAndChecksumsAreSigned() throws IOException, InterruptedException {
    for (String signed : List.of(IMAGE, CHART)) {
      // cosign verify would also accept the attestation alone.
      assertThat(output("cosign verify" + KEY + signed + ":" + version))
          .contains("sigstore.dev/cosign/sign/v1");
    }
    output(
        "cosign verify-blob"
            + KEY
            + "--bundle assets/checksums.txt.sigstore.json assets/checksums.txt");
  }

  @Test
  void imageHasItsSbomAsAttestation() throws IOException, InterruptedException {
    output("cosign verify-attestation --type cyclonedx" + KEY + IMAGE + ":" + version + " >sbom");
    String payload = JSON.readTree(folder.resolve("sbom").toFile()).path("payload").asString();

    assertThat(JSON.readTree(Base64.getDecoder().decode(payload)).path("predicate"))
        .isEqualTo(JSON.readTree(Path.of("target", "image-sbom", "acko-sbom.json").toFile()));
  }

  @Test
  void chartAndInstallYamlUseTheImageDigest() throws IOException, InterruptedException {
    String image = IMAGE + ":" + version + "@" + digest;

    assertThat(output("helm template --plain-http oci://" + CHART + " --version " + version))
        .contains(image);
    assertThat(folder.resolve("assets/install.yaml")).content().contains(image);
  }

  @Test
  void checksumsCoverEveryAsset() throws IOException, InterruptedException {
    List<String> covered =
        List.of(
            "acko-" + version + "-image-sbom.json",
            "acko-" + version + "-linux-amd64.tar.gz",
            "acko.yaml",
            "install.yaml");

    assertThat(output("cd assets; sha256sum --check checksums.txt | cut -d: -f1").lines())
        .containsExactlyInAnyOrderElementsOf(covered);
    assertThat(output("ls assets").lines().filter(name -> !covered.contains(name)))
        .containsExactly("checksums.txt", "checksums.txt.sigstore.json");
  }

  @Test
  void refusesToReplaceAPublishedVersion() throws IOException, InterruptedException {
    output("cp -R assets again; mkdir other; ln -s '" + BUILD + "/image-arm64.tar' other/");
    Files.createSymbolicLink(
        folder.resolve("other/image-amd64.tar"), BUILD.resolve("image-arm64.tar"));

    Shell.Result refused = run(PUBLISH.formatted(SCRIPT, REGISTRY, "other", "again"));

    assertThat(refused.code()).isEqualTo(1);
    assertThat(refused.out()).contains(IMAGE + ":" + version + " exists with other content");
    assertThat(output("crane digest " + IMAGE + ":" + version)).isEqualTo(digest);
  }

  /** Returns the output of commands that must succeed. */
  private static String output(String commands) throws IOException, InterruptedException {
    Shell.Result result = run(commands);
    assertThat(result.code()).as("%s: %s", commands, result.out()).isZero();
    return result.out().strip();
  }

  private static Shell.Result run(String commands) throws IOException, InterruptedException {
    return new Shell(folder).run("bash", "-eo", "pipefail", "-c", commands);
  }
}
