package io.acko.adapters.pod;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.acko.application.port.pod.PodLog;
import java.io.PrintStream;

/** Writes each line at once and in one piece, because the server writes to the same stream. */
final class StreamLog implements PodLog {
  private final PrintStream out;

  StreamLog(PrintStream out) {
    this.out = out;
  }

  @Override
  public void say(String line) {
    out.writeBytes((line + "\n").getBytes(UTF_8));
    out.flush();
  }
}
