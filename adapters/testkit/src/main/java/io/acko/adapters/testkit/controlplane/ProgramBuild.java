package io.acko.adapters.testkit.controlplane;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Locates the control plane binaries, and builds them if allowed. */
final class ProgramBuild {
  private static final Path SCRIPT = Path.of("adapters/testkit/control-plane/build");
  private static final int NO_GO = 3;
  private static final int NOT_BUILT = 4;

  private ProgramBuild() {}

  /** The directory of the binaries, or the reason why they are unavailable. */
  sealed interface Outcome {
    record Built(Path folder) implements Outcome {}

    record Absent(String reason) implements Outcome {}
  }

  static Outcome programs(boolean mayBuild) {
    Optional<Path> script = projectRoot().map(root -> root.resolve(SCRIPT));
    if (script.filter(Files::isExecutable).isEmpty()) {
      return new Outcome.Absent("the script " + SCRIPT + " was not found");
    }
    String path = script.get().toString();
    return run(mayBuild ? List.of(path) : List.of(path, "--if-built"));
  }

  /** Finds the project root from the working directory. */
  static Optional<Path> projectRoot() {
    return Stream.iterate(
            Optional.of(Path.of("").toAbsolutePath()),
            Optional::isPresent,
            folder -> folder.map(Path::getParent))
        .flatMap(Optional::stream)
        .filter(folder -> Files.isDirectory(folder.resolve("architecture-tests")))
        .filter(folder -> Files.isRegularFile(folder.resolve("pom.xml")))
        .findFirst();
  }

  private static Outcome run(List<String> command) {
    try {
      Process process =
          new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
      process.getOutputStream().close();
      String output =
          new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
      int code = process.waitFor();
      return switch (code) {
        case 0 -> new Outcome.Built(Path.of(output.substring(output.lastIndexOf('\n') + 1)));
        case NO_GO -> new Outcome.Absent("Go is missing or too old");
        case NOT_BUILT ->
            new Outcome.Absent("the binaries are not built, and building is disabled");
        default -> new Outcome.Absent("the build failed with exit code " + code);
      };
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    } catch (InterruptedException interruption) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted while building", interruption);
    }
  }
}
