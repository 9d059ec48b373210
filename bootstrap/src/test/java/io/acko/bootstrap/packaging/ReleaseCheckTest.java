package io.acko.bootstrap.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code .ci/release check} in a small repository, with a shell function in place of mvn. */
@Tag("full")
class ReleaseCheckTest {
  private static final String FUNCTIONS =
      """
      frozen=bootstrap/src/test/releases/1.2.3
      export frozen
      # Stands in for the upgrade tests of a build that stores the content of the file "stored".
      mvn() {
        case "$*" in
          *-Drelease.freeze=1.2.3*-Drelease.compare=true) cmp stored $frozen/objects.jsonl ;;
          *-Drelease.freeze=1.2.3*) mkdir -p $frozen && cp stored $frozen/objects.jsonl ;;
        esac
      }
      export -f mvn
      set_version() {
        sed "s|^  <version>.*<|  <version>$1<|" "$0/pom.xml" >pom.xml
        echo "## $1" >.github/CHANGELOG.md
      }
      edit_comment() { echo // edit >>domain/src/main/Code.java; }
      store_more() { echo {} >>stored; }
      """;

  @TempDir Path repository;

  @BeforeEach
  void freezesARelease() throws IOException, InterruptedException {
    Shell.Result result =
        run(
            """
            git init -q
            mkdir -p .ci .github domain/src/main
            cp "$0/.ci/release" .ci
            set_version 1.2.3
            store_more
            .ci/release freeze
            git add .
            """);
    assertThat(result.code()).as(result.out()).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true                                         | v1.2.3      | 0 | ''
          edit_comment                                 | v1.2.3      | 0 | ''
          store_more; .ci/release freeze               | v1.2.3      | 0 | ''
          set_version 1.3.0-rc.1                       | v1.3.0-rc.1 | 0 | ''
          true                                         | v0.0.1      | 1 | pom.xml has the version 1.2.3
          echo "## 1.2.3-rc.1" >.github/CHANGELOG.md   | v1.2.3      | 1 | has no section for 1.2.3
          set_version 1.3.0                            | v1.3.0      | 1 | run .ci/release freeze
          store_more                                   | v1.2.3      | 1 | run .ci/release freeze
          store_more; ! .ci/release check v1.2.3       | v1.2.3      | 1 | run .ci/release freeze
          echo "{}" >>$frozen/objects.jsonl            | v1.2.3      | 1 | run .ci/release freeze
          """)
  void tagNeedsItsVersionItsChangelogAndCurrentFrozenObjects(
      String change, String tag, int exitCode, String message)
      throws IOException, InterruptedException {
    Shell.Result result = run(change + "; .ci/release check " + tag);

    assertThat(result.code()).as(result.out()).isEqualTo(exitCode);
    assertThat(result.out()).contains(message);
  }

  /** Runs the commands with the root of the real project as {@code $0}. */
  private Shell.Result run(String commands) throws IOException, InterruptedException {
    String project = Path.of("..").toAbsolutePath().toString();
    return new Shell(repository).run("bash", "-ec", FUNCTIONS + commands, project);
  }
}
