package io.acko.bootstrap.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.bootstrap.packaging.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles the client programs of the manual. {@code ClientProgramsE2E} runs them. */
class ConnectGuideTest {
  @TempDir private Path folder;

  @Test
  @Tag("full")
  void javaProgramCompiles() throws Exception {
    Files.writeString(folder.resolve("Hello.java"), DocPages.clientProgram("java"));
    String javac = Path.of(System.getProperty("java.home"), "bin", "javac").toString();
    String classPath = System.getProperty("java.class.path");

    Shell.Result result = new Shell(folder).run(javac, "-cp", classPath, "Hello.java");

    assertThat(result.code()).as(result.out()).isZero();
  }

  @Test
  @Tag("full")
  void pythonProgramCompiles() throws Exception {
    Files.writeString(folder.resolve("hello.py"), DocPages.clientProgram("python"));

    Shell.Result result = new Shell(folder).run("python3", "-m", "py_compile", "hello.py");

    assertThat(result.code()).as(result.out()).isZero();
  }
}
