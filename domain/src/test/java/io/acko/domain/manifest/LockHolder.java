package io.acko.domain.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;

/** Stands in for the server of another pod: it has the lock of a data file until it is closed. */
final class LockHolder implements AutoCloseable {
  private final Process process;

  LockHolder(Path file) throws IOException {
    String script = ShellScript.LOCK_FUNCTION + "\nlock_data_file \"$0\" && echo locked && read -r";
    process = new ProcessBuilder("bash", "-c", script, file.toString()).start();
    assertThat(process.inputReader().readLine()).isEqualTo("locked");
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
