package io.acko.bootstrap;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the encodings and the limits of input, from a path and from standard input. */
class SavedFilesTest {
  private static final Path SAMPLE = Path.of("samples/memory-3.yaml");
  private static final String CONF =
      """
      namespace shop {
        replication-factor 2
        storage-engine memory {
          data-size 1G
        }
      }
      """;

  @TempDir private Path folder = Path.of("");

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void readsTheEncodingOfTheByteOrderMark(String encoding) throws IOException {
    String text = Files.readString(SAMPLE).replace("cluster-name: memory-3", "cluster-name: Köln");
    String expected = new CliRunner().withStdin(text).run("render", "-").out();

    assertThat(expected).contains("Köln");
    assertThat(run("render", "\uFEFF" + text.replace("\n", "\r\n"), Charset.forName(encoding)))
        .containsOnly(new CliRunner.Result(0, expected, ""));
  }

  @Test
  void acceptsCommentsInLatin1() throws IOException {
    assertThat(run("validate", "# Köln\n" + Files.readString(SAMPLE), ISO_8859_1))
        .allSatisfy(result -> assertThat(result.code()).isZero());
    assertThat(run("import", "# Köln\n" + CONF, ISO_8859_1))
        .allSatisfy(result -> assertThat(result.out()).contains("name: shop"));
  }

  @Test
  void importDoesNotChangeANameInLatin1() throws IOException {
    String conf = CONF.replace("  replication", "  set köln {\n  }\n  replication");

    assertRefused(run("import", conf, ISO_8859_1), 1, "line 2: ", "not valid UTF-8");
  }

  @Test
  void importNamesTheByteOrderMark() throws IOException {
    assertRefused(run("import", "\uFEFF" + CONF, UTF_8), 2, "line 1: ", "byte order mark");
  }

  @Test
  void importHasLimits() throws IOException {
    String deep = "a {\n".repeat(5000) + "}\n".repeat(5000);

    assertRefused(run("import", deep, UTF_8), 2, "line 65: ", "more than 64 levels");
    assertRefused(run("import", "a b\n".repeat(20_001), UTF_8), 2, "20000 lines");
    assertRefused(run("import", CONF + "$(".repeat(3000), UTF_8), 2, "line 7 is longer");
  }

  @ParameterizedTest
  @ValueSource(strings = {"validate", "render", "plan", "import", "simulate"})
  void refusesEndlessInput(String command) {
    InputStream endless =
        new InputStream() {
          @Override
          public int read() {
            return '#';
          }

          @Override
          public int read(byte[] buffer, int offset, int length) {
            Arrays.fill(buffer, offset, offset + length, (byte) '#');
            return length;
          }
        };

    CliRunner.Result result = new CliRunner().withStdin(() -> endless).run(command, "-");

    assertRefused(List.of(result), 2, "<stdin> is larger than the limit of 16 MiB");
  }

  @Test
  void importNamesStandardInput() {
    assertThat(new CliRunner().withStdin("a {").run("import", "-").err()).startsWith("<stdin>: ");
  }

  @Test
  void shortensAHugeValueInAnError() throws IOException {
    assertThat(run("validate", "a: *" + "b".repeat(100_000), UTF_8))
        .allSatisfy(
            result ->
                assertThat(result.err())
                    .hasSizeLessThan(3000)
                    .contains(":1:4: invalid YAML: found undefined alias", "check the keys"));
  }

  @Test
  void listsOnlyTheFirstInvalidDocuments() throws IOException {
    assertThat(run("validate", "{\"level\": \"info\"}\n".repeat(500), UTF_8))
        .allSatisfy(
            result -> assertThat(result.err()).hasLineCount(21).contains("500 documents in all"));
  }

  /** The time limit is far above the linear cost, and far below the quadratic one. */
  @ParameterizedTest
  @ValueSource(strings = {"  ", "      "})
  @Timeout(60)
  void reportsAnOversizedSpecWithOneError(String indent) throws IOException {
    StringBuilder text = new StringBuilder(Files.readString(SAMPLE));
    text.append("  headlessService:\n   metadata:\n    labels:\n      a: b\n");
    for (int i = 0; i < 120_000; i++) {
      text.append(indent).append("key").append(i).append(": x\n");
    }

    assertThat(new CliRunner().withStdin(text.toString()).run("validate", "-").out())
        .contains("[resource-too-large]", "1 object: 1 error,");
  }

  @Test
  void refusesLargeFilesWithASmallHeap() throws IOException, InterruptedException {
    Path lines = Files.writeString(folder.resolve("lines"), "#\n".repeat(8_000_000) + "[");
    Path group =
        Files.writeString(
            folder.resolve("group"),
            "kind: AerospikeCluster\napiVersion: " + "a".repeat(8_000_000));
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Process process =
        new ProcessBuilder(
                java,
                "@bin/jvm.options",
                "-Xmx256m",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "validate",
                lines.toString(),
                group.toString())
            .redirectErrorStream(true)
            .start();

    assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
        .contains("lines:8000001:2: invalid YAML", "is not that of this operator");
    assertThat(process.waitFor()).isEqualTo(2);
  }

  private static void assertRefused(List<CliRunner.Result> results, int code, String... parts) {
    for (CliRunner.Result result : results) {
      assertThat(result.err()).hasLineCount(1).contains(parts);
      assertThat(result.code()).isEqualTo(code);
    }
  }

  /** Returns the results for a path and for standard input. */
  private List<CliRunner.Result> run(String command, String text, Charset encoding)
      throws IOException {
    byte[] bytes = text.getBytes(encoding);
    Path file = Files.write(folder.resolve("saved"), bytes);
    return List.of(
        new CliRunner().run(command, file.toString()),
        new CliRunner().withStdin(() -> new ByteArrayInputStream(bytes)).run(command, "-"));
  }
}
