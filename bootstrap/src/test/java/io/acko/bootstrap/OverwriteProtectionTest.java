package io.acko.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that commands do not overwrite the user's files. */
class OverwriteProtectionTest {
  @TempDir private Path folder = Path.of("");

  @Test
  void chartPrintsOutputDirectory() {
    assertThat(new CliRunner().run("chart", folder.toString()).out())
        .hasLineCount(1)
        .contains("wrote the chart to " + folder, "values.yaml");
  }

  @Test
  void keepsEditedChartUnlessOverwriteIsSet() throws IOException {
    String chart = folder.resolve("chart").toString();
    Path values = folder.resolve("chart/values.yaml");
    assertThat(new CliRunner().run("chart", chart).code()).isZero();
    String written = Files.readString(values);
    assertThat(new CliRunner().run("chart", chart).code()).as("again").isZero();
    Files.writeString(values, "# mine\n", StandardOpenOption.APPEND);
    Path role = folder.resolve("chart/manifest/role.yaml");
    Files.delete(role);

    CliRunner.Result rejected = new CliRunner().run("chart", chart);

    assertThat(rejected.code()).isEqualTo(1);
    assertThat(rejected.err()).hasLineCount(1).contains(chart, ": values.yaml;", "--overwrite");
    assertThat(values).hasContent(written + "# mine\n");
    assertThat(role).as("no partial chart is written").doesNotExist();
    assertThat(new CliRunner().run("chart", "--overwrite", chart).code()).isZero();
    assertThat(values).hasContent(written);
    assertThat(role).exists();
  }

  @Test
  void reportOverwritesOnlyEarlierReport() throws IOException {
    Path report = folder.resolve("report.html");
    Path notes = Files.writeString(folder.resolve("notes.yaml"), "mine: true\n");
    assertThat(new CliRunner().run("simulate", "--html", report.toString()).code()).isZero();
    assertThat(new CliRunner().run("simulate", "--html", report.toString()).code()).isZero();

    CliRunner.Result rejected = new CliRunner().run("simulate", "--html", notes.toString());

    assertThat(rejected.code()).isEqualTo(2);
    assertThat(rejected.err()).hasLineCount(1).contains(notes.toString(), "choose another name");
    assertThat(notes).hasContent("mine: true\n");
  }
}
