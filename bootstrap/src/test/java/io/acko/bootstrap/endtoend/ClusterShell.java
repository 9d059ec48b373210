package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.controlplane.ControlPlane;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ThrowingRunnable;

/** A shell in which {@code kubectl} and {@code acko} use the test control plane. */
final class ClusterShell {
  private static final long TIMEOUT_SECONDS = 300;

  private final Path bin;
  private final Path kubeconfig;

  /**
   * @param namespaceOption replaces the kubeconfig context's namespace; may be empty
   */
  ClusterShell(ControlPlane controlPlane, Path bin, String namespaceOption) throws IOException {
    this.bin = bin;
    kubeconfig = controlPlane.kubeconfig();
    program(
        "kubectl",
        "exec %s %s \"$@\"".formatted(controlPlane.kubectl().orElseThrow(), namespaceOption));
    program("acko", acko(namespaceOption));
  }

  private static String acko(String namespaceOption) {
    return """
    case $1 in
      plan|status|pause|resume|restart|force-reconcile) set -- "$@" %s ;;
    esac
    exec '%s' -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp '%s' io.acko.bootstrap.Main "$@"
    """
        .formatted(
            namespaceOption,
            Path.of(System.getProperty("java.home"), "bin", "java"),
            System.getProperty("java.class.path"));
  }

  private void program(String name, String script) throws IOException {
    Path file = Files.writeString(bin.resolve(name), "#!/usr/bin/env bash\n" + script + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  /** Runs a block of commands, all of which must succeed, and returns their output. */
  String runScript(String block) throws IOException, InterruptedException {
    Path output = Files.createTempFile(bin, "reported", ".txt");
    Process process = start(block, output);
    boolean ended = process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    process.destroyForcibly();
    String text = Files.readString(output);
    assertThat(ended).as("%s timed out: %s", block, text).isTrue();
    assertThat(process.exitValue()).as("%s: %s", block, text).isZero();
    return text;
  }

  /** Runs a long-running command until an assertion passes, then stops it. */
  void runUntil(String command, ThrowingRunnable assertion)
      throws IOException, InterruptedException {
    Path output = Files.createTempFile(bin, "reported", ".txt");
    Process process = start("exec env " + command, output);
    try {
      await(command)
          .atMost(OperatorFixture.TIMEOUT)
          .failFast(
              () -> {
                assertThat(process.isAlive()).as(Files.readString(output)).isTrue();
              })
          .untilAsserted(assertion);
      process.destroy();
      assertThat(process.waitFor(OperatorFixture.TIMEOUT)).as("%s exits", command).isTrue();
    } finally {
      process.destroyForcibly();
    }
  }

  private Process start(String block, Path output) throws IOException {
    ProcessBuilder shell =
        new ProcessBuilder(List.of("bash", "-euxo", "pipefail", "-c", block))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    shell.environment().merge("PATH", bin + ":", (path, ours) -> ours + path);
    shell.environment().put("KUBECONFIG", kubeconfig.toString());
    Process process = shell.start();
    process.getOutputStream().close();
    return process;
  }
}
