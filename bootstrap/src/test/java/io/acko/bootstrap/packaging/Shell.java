package io.acko.bootstrap.packaging;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs programs in a minimal environment, without the build's tools. */
public final class Shell {
  private static final int TIMEOUT_SECONDS = 120;

  private final Path folder;

  /**
   * @param folder the working directory
   */
  public Shell(Path folder) {
    this.folder = folder;
  }

  /** The exit code and the merged standard output and error. */
  public record Result(int code, String out) {}

  /** Runs a program, and fails if it does not end within two minutes. */
  public Result run(String... words) throws IOException, InterruptedException {
    Path out = Files.createTempFile("acko-packaging", ".txt");
    try {
      ProcessBuilder builder =
          new ProcessBuilder(List.of(words))
              .directory(folder.toFile())
              .redirectErrorStream(true)
              .redirectOutput(out.toFile());
      builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
      Process process = builder.start();
      process.getOutputStream().close();
      if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
        throw new AssertionError(String.join(" ", words) + " timed out");
      }
      return new Result(process.exitValue(), Files.readString(out, StandardCharsets.UTF_8));
    } finally {
      Files.delete(out);
    }
  }
}
