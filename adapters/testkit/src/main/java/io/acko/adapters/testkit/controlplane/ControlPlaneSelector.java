package io.acko.adapters.testkit.controlplane;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Selects the first available control plane: a given kubeconfig, the programs on the PATH, or K3s
 * in Docker.
 */
final class ControlPlaneSelector {
  private ControlPlaneSelector() {}

  /** A running control plane, or the reason why there is none. */
  sealed interface Outcome {
    record Running(ControlPlane controlPlane) implements Outcome {}

    record Absent(String reason) implements Outcome {}
  }

  static Outcome start() {
    Optional<Path> given = ControlPlaneSettings.kubeconfig();
    if (given.isPresent() && ControlPlaneSettings.allows(ControlPlaneSettings.Source.KUBECONFIG)) {
      return given(seenFromRoot(given.get()));
    }
    String reason = "the selected source is unavailable";
    if (ControlPlaneSettings.allows(ControlPlaneSettings.Source.LOCAL)) {
      List<String> missing = LocalControlPlane.missingPrograms();
      if (missing.isEmpty()) {
        return new Outcome.Running(LocalControlPlane.start());
      }
      reason = "the PATH lacks " + String.join(", ", missing) + " (see .ci/tools)";
    }
    if (ControlPlaneSettings.allows(ControlPlaneSettings.Source.K3S)) {
      Optional<ControlPlane> k3s = k3s();
      if (k3s.isPresent()) {
        return new Outcome.Running(k3s.get());
      }
    }
    return new Outcome.Absent(reason);
  }

  private static Outcome given(Path kubeconfig) {
    return Files.isReadable(kubeconfig)
        ? new Outcome.Running(new ExternalControlPlane(kubeconfig.toAbsolutePath()))
        : new Outcome.Absent("the kubeconfig " + kubeconfig + " cannot be read");
  }

  /** Resolves a path against the project root, because Maven runs tests in the module directory. */
  private static Path seenFromRoot(Path file) {
    return Stream.iterate(Path.of("").toAbsolutePath(), Objects::nonNull, Path::getParent)
        .filter(folder -> Files.isDirectory(folder.resolve(".mvn")))
        .findFirst()
        .map(root -> root.resolve(file))
        .orElse(file);
  }

  private static Optional<ControlPlane> k3s() {
    if (!DockerCheck.isDockerRunning()) {
      log("Docker is not running, skipping K3s");
      return Optional.empty();
    }
    try {
      return Optional.of(K3sControlPlane.start());
    } catch (RuntimeException failure) {
      log("K3s did not start: " + failure.getMessage());
      return Optional.empty();
    }
  }

  private static void log(String line) {
    System.err.println("control plane: " + line);
  }
}
