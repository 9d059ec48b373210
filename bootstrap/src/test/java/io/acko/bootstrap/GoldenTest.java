package io.acko.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares command output with golden files. Regenerate them with {@code -Dpages.write=true} and
 * review the diff.
 */
class GoldenTest {
  private static final String RESOURCES = "src/test/resources/io/acko/bootstrap/";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          validate-samples   | 0 | validate -f samples/memory-3.yaml -f samples/file-3.yaml
          validate-broken    | 1 | validate -f GIVEN/broken.yaml
          validate-warned    | 0 | validate -f GIVEN/warned.yaml
          validate-templated | 1 | validate -f GIVEN/templated.yaml
          validate-json      | 0 | validate -f GIVEN/warned.yaml -o json
          validate-json-bad  | 2 | validate -f GIVEN/no-such-file.yaml -o json
          render-conf        | 0 | render --conf -f samples/file-3.yaml
          render-rejected    | 1 | render -f GIVEN/broken.yaml
          plan-create        | 0 | plan --simulate --no-simulation -f samples/file-3.yaml
          plan-live          | 7 | plan --simulate --no-simulation -f samples/memory-3.yaml GIVEN/memory-3-live.yaml
          plan-grown         | 7 | plan --no-simulation --from samples/memory-3.yaml -f GIVEN/memory-3-grown.yaml
          plan-shrunk        | 7 | plan --no-simulation --from samples/memory-3.yaml -f GIVEN/memory-3-shrunk.yaml
          plan-renamed       | 6 | plan --no-simulation --from samples/memory-3.yaml -f GIVEN/memory-3-renamed.yaml
          plan-hibernated    | 7 | plan --no-simulation --from samples/file-3.yaml -f GIVEN/file-3-hibernated.yaml
          plan-keep          | 0 | plan --no-simulation --from samples/file-3.yaml -f GIVEN/file-3-keep.yaml
          plan-pvc-kept      | 7 | plan --no-simulation --from samples/file-3.yaml -f GIVEN/file-3-shrunk.yaml
          plan-json          | 6 | plan -o json --from samples/memory-3.yaml -f GIVEN/memory-3-renamed.yaml
          plan-rejected      | 1 | plan --simulate -f GIVEN/broken.yaml
          explain-size       | 0 | explain spec.size
          explain-storage    | 0 | explain spec.storage.volumes
          explain-live       | 0 | explain namespaces.default-ttl
          explain-versions   | 0 | explain storage-engine.data-size
          explain-removed    | 0 | explain memory-size
          explain-section    | 0 | explain network.heartbeat
          explain-unknown    | 2 | explain spec.aerospikeConfg
          help               | 0 | --help
          usage-command      | 2 | statsu
          usage-version      | 2 | version
          usage-option       | 2 | status demo --namepsace=data
          usage-argument     | 2 | status demo other
          usage-value        | 2 | status demo -o yaml
          usage-profile      | 2 | simulate --profile fast
          usage-missing      | 2 | validate
          help-status        | 0 | help status
          help-simulate      | 0 | simulate --help
          """)
  void outputMatchesGoldenFile(String name, int code, String words) throws IOException {
    String given = words.replace("GIVEN", RESOURCES + "given");

    CliRunner.Result result = new CliRunner().run(given.split(" +"));

    String text = "$ acko " + words + "\n" + result.out() + result.err();
    Path golden = Path.of(RESOURCES, "golden", name + ".txt");
    if (Boolean.getBoolean("pages.write")) {
      Files.writeString(golden, text.replace(RESOURCES, ""));
    }
    assertThat(text.replace(RESOURCES, "")).isEqualTo(Files.readString(golden));
    assertThat(result.code()).isEqualTo(code);
  }
}
