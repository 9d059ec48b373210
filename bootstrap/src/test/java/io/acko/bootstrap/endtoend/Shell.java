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

/** A person's shell, in which {@code kubectl} and {@code acko} reach a control plane. */
final class Shell {
  private static final long PATIENCE_SECONDS = 300;

  private final Path bin;
  private final Path kubeconfig;

  /**
   * @param namespaceOption says aloud what the context says for a person; may be empty
   */
  Shell(ControlPlane controlPlane, Path bin, String namespaceOption) throws IOException {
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

  /** Every command of the block has to end well; gives what they printed. */
  String paste(String block) throws IOException, InterruptedException {
    Path told = Files.createTempFile(bin, "told", ".txt");
    Process process = start(block, told);
    boolean ended = process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS);
    process.destroyForcibly();
    String text = Files.readString(told);
    assertThat(ended).as("%s does not end: %s", block, text).isTrue();
    assertThat(process.exitValue()).as("%s: %s", block, text).isZero();
    return text;
  }

  /** Lets a command that never ends by itself run until an assertion holds, and ends it then. */
  void runUntil(String command, ThrowingRunnable assertion)
      throws IOException, InterruptedException {
    Path told = Files.createTempFile(bin, "told", ".txt");
    Process process = start("exec env " + command, told);
    try {
      await(command)
          .atMost(Rig.PATIENCE)
          .failFast(
              () -> {
                assertThat(process.isAlive()).as(Files.readString(told)).isTrue();
              })
          .untilAsserted(assertion);
      process.destroy();
      assertThat(process.waitFor(Rig.PATIENCE)).as("%s ends", command).isTrue();
    } finally {
      process.destroyForcibly();
    }
  }

  private Process start(String block, Path told) throws IOException {
    ProcessBuilder shell =
        new ProcessBuilder(List.of("bash", "-euxo", "pipefail", "-c", block))
            .redirectErrorStream(true)
            .redirectOutput(told.toFile());
    shell.environment().merge("PATH", bin + ":", (path, ours) -> ours + path);
    shell.environment().put("KUBECONFIG", kubeconfig.toString());
    Process process = shell.start();
    process.getOutputStream().close();
    return process;
  }
}
