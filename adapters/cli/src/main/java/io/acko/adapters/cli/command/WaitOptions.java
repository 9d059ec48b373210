package io.acko.adapters.cli.command;

import io.acko.adapters.ui.file.UsageException;
import io.acko.domain.spec.CircuitBreakerOverrides;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that make a command wait for its result. */
final class WaitOptions {
  @Option(names = "--wait", description = "Show the progress and wait for the result.")
  private boolean wait;

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      description = "Longest time to wait, such as 90s or 1h30m (default: none). Implies --wait.")
  private Optional<String> timeout = Optional.empty();

  boolean isRequested() {
    return wait || timeout.isPresent();
  }

  /** Returns the timeout. Throws {@link UsageException} if it is malformed. */
  Optional<Duration> timeout() {
    return timeout.map(WaitOptions::duration);
  }

  /** Parses the value of {@code --timeout}. Throws {@link UsageException} if it is malformed. */
  static Duration duration(String text) {
    return CircuitBreakerOverrides.duration(text)
        .orElseThrow(
            () ->
                new UsageException(
                    "--timeout "
                        + text
                        + " is not a positive duration; use a value such as 90s or 1h30m"));
  }
}
