package io.acko.adapters.cli.command;

import io.acko.adapters.cli.output.ProgressPrinter;
import io.acko.adapters.ui.text.TextWriter;
import io.acko.application.port.runtime.TimeSource;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import picocli.CommandLine;

/** Reads a resource every second until there is a result, or the resource is deleted. */
final class ResourceWatcher {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /**
   * The watch fails if the resource cannot be read for this long. The time is enough for a restart
   * of the API server.
   */
  private static final Duration UNREADABLE_LIMIT = Duration.ofMinutes(1);

  private final Supplier<ReadResult<JsonObject>> reader;
  private final TimeSource time;
  private final Consumer<Duration> sleep;

  /**
   * How a watch ended.
   *
   * @param message follows the name of the resource
   */
  record Result(int exitCode, String message) {
    void print(Object key, CommandLine line, int columns) {
      TextWriter writer = new TextWriter(exitCode == 0 ? line.getOut() : line.getErr(), columns);
      writer.text("", key + " " + message);
      writer.flush();
    }
  }

  /** Processes each reading of the resource. */
  interface Listener {
    /** Returns the result that ends the watch, if there is one. */
    Optional<Result> onRead(JsonObject object, Duration elapsed);
  }

  ResourceWatcher(Supplier<ReadResult<JsonObject>> reader, TimeSource time) {
    this(reader, time, interval -> LockSupport.parkNanos(interval.toNanos()));
  }

  ResourceWatcher(
      Supplier<ReadResult<JsonObject>> reader, TimeSource time, Consumer<Duration> sleep) {
    this.reader = reader;
    this.time = time;
    this.sleep = sleep;
  }

  /**
   * Returns the result; empty if the timeout ended the watch.
   *
   * @param printer shows read errors
   */
  Optional<Result> watch(Listener listener, ProgressPrinter printer, Optional<Duration> timeout) {
    Instant start = time.now();
    Duration lastRead = Duration.ZERO;
    Optional<String> uid = Optional.empty();
    Result deleted = new Result(1, "was deleted");
    while (true) {
      ReadResult<JsonObject> read = reader.get();
      Duration elapsed = Duration.between(start, time.now());
      Optional<Result> result =
          switch (read) {
            case ReadResult.NotFound<JsonObject> _ -> Optional.of(deleted);
            case ReadResult.Unknown<JsonObject>(String why) -> {
              printer.show(elapsed, "cannot be read: " + why);
              yield elapsed.minus(lastRead).compareTo(UNREADABLE_LIMIT) < 0
                  ? Optional.empty()
                  : Optional.of(new Result(1, "cannot be read: " + why));
            }
            case ReadResult.Found(JsonObject object) -> {
              Optional<String> found = object.text("metadata", "uid");
              boolean recreated = uid.isPresent() && !uid.equals(found);
              uid = found;
              lastRead = elapsed;
              yield recreated ? Optional.of(deleted) : listener.onRead(object, elapsed);
            }
          };
      if (result.isPresent()
          || timeout.filter(limit -> elapsed.compareTo(limit) >= 0).isPresent()) {
        printer.end();
        return result;
      }
      sleep.accept(INTERVAL);
    }
  }
}
