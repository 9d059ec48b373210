package io.acko.domain.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Stands in for the server of another pod: it has the lock of a data file until it is closed. */
public final class LockHolder implements AutoCloseable {
  private final Process process;

  public LockHolder(Path file) throws IOException {
    this(unlessInUse(file).orElseThrow().process);
  }

  private LockHolder(Process process) {
    this.process = process;
  }

  /** Takes the lock, or returns empty if another process has it. */
  public static Optional<LockHolder> unlessInUse(Path file) throws IOException {
    String script = ShellScript.LOCK_FUNCTION + "\nlock_data_file \"$0\" && echo locked && read -r";
    Process process = new ProcessBuilder("bash", "-c", script, file.toString()).start();
    Optional<String> line = Optional.ofNullable(process.inputReader().readLine());
    line.ifPresent(text -> assertThat(text).isEqualTo("locked"));
    return line.map(_ -> new LockHolder(process));
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
