package io.acko.bootstrap.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds a copy of the example project against the libraries as they are published. */
@Tag("full")
class ExampleProjectIT {
  /**
   * Makes a local repository that has acko only from this build, and links to the user's for all
   * else. A {@code file:} repository would not do, because a mirror of {@code *} replaces it.
   */
  private static final String BUILD =
      """
      root=$1 local=$2
      trap 'find repository -maxdepth 2 -type l -delete' EXIT
      shopt -s extglob nullglob
      mkdir -p repository/io
      cp -R "$root/target/libraries/io/acko" repository/io
      for group in "$local"/!(io) "$local"/io/!(acko); do
        ln -s "$group" "repository/${group#"$local"/}"
      done
      cp -R "$root"/bootstrap/example/{pom.xml,src} .
      mvn -B -ntp -Dmaven.repo.local="$PWD/repository" -DargLine=-XX:TieredStopAtLevel=1 \\
        test dependency:copy-dependencies -DincludeScope=runtime
      "$JAVA_HOME/bin/java" -cp 'target/classes:target/dependency/*' com.example.MyOperator run --help
      """;

  @Test
  void testsPassAndTheOperatorCommandRuns(@TempDir Path folder)
      throws IOException, InterruptedException {
    String root = Path.of("..").toRealPath().toString();
    String local =
        System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository");

    Shell.Result result = new Shell(folder).run("bash", "-ec", BUILD, "build", root, local);

    assertThat(result.code()).as(result.out()).isZero();
    assertThat(result.out())
        .containsPattern("Tests run: [1-9]\\d*, Failures: 0, Errors: 0, Skipped: 0\\R")
        .contains("Usage: acko run");
  }
}
