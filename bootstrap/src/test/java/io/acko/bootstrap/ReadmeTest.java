package io.acko.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReadmeTest {
  @Test
  void linksOnlyToWhatIsThere() {
    var links = Pattern.compile("]\\(([^)#]+)\\)").matcher(Readme.text());
    int found = 0;
    while (links.find()) {
      assertThat(Readme.ROOT.resolve(links.group(1))).exists();
      found++;
    }
    assertThat(found).isGreaterThan(15);
  }

  @Test
  void namesTheCommandsThatContinuousIntegrationRuns() throws IOException {
    String script = Files.readString(Readme.ROOT.resolve(".ci/run"));
    for (String command : new String[] {"bootstrap/bin/acko simulate", "mvn verify"}) {
      assertThat(Readme.text()).contains("\n" + command + "\n");
      assertThat(script).contains("\n" + command);
    }
  }

  @Test
  void showsARehearsalThatGoesWell(@TempDir Path folder) {
    String shown = Readme.command("bootstrap/bin/acko simulate bootstrap/");
    List<String> words =
        new ArrayList<>(List.of(shown.replaceAll("bootstrap/(bin/acko )?", "").split(" ", -1)));
    words.add("--html=" + folder.resolve("timeline.html"));

    assertThat(Wiring.run(words.toArray(String[]::new))).contains("records missing in the end: 0");
  }

  /** Maven is told not to mind one that is missing, so it would end well without having run it. */
  @ParameterizedTest
  @ValueSource(strings = {"README.md", ".github/CONTRIBUTING.md"})
  void namesToMavenOnlyTestsThatTheirModuleHas(String page) {
    var named =
        Pattern.compile("mvn -pl (\\S+) .*-D(?:it\\.)?test=(\\w+)").matcher(Readme.text(page));
    assertThat(named.results())
        .isNotEmpty()
        .allSatisfy(
            one ->
                assertThat(Readme.ROOT.resolve(one.group(1)).resolve("src/test/java"))
                    .isDirectoryRecursivelyContaining("glob:**/" + one.group(2) + ".java"));
  }

  @Test
  void showsCommandsThatWorkWithoutACluster() {
    for (String[] words : Readme.withoutACluster()) {
      Acko.Result result = new Acko().run(words);
      assertThat(result.code()).as("%s", List.of(words)).isZero();
      assertThat(result.out()).isNotEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"run", "bench", "chart"})
  void showsOnlyOptionsThatACommandUnderstands(String command) {
    var shown =
        Pattern.compile("(?m)(?:^|`)(?:bootstrap/bin/)?acko (" + command + " [^`\n]+)")
            .matcher(Readme.text())
            .results()
            .map(found -> found.group(1));
    assertThat(shown).isNotEmpty().allSatisfy(line -> new Acko().parse(line.split(" ", -1)));
  }

  @Test
  void showsCommandsThatPrintWhatTheOperatorIsWatchedWith() {
    assertThat(Readme.watching()).hasSizeGreaterThan(1);
    for (String[] words : Readme.watching()) {
      Acko.Result result = new Acko().run(words);
      assertThat(result.code()).as("%s", List.of(words)).isZero();
      assertThat(result.out())
          .contains("acko_circuit_breaker_state")
          .doesNotContain("name: {{name}}");
    }
  }
}
