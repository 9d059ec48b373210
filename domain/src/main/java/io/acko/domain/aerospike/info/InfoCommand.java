package io.acko.domain.aerospike.info;

import io.acko.domain.aerospike.info.InfoResponse.Unparsable;
import io.acko.domain.aerospike.info.InfoResponse.Value;
import io.acko.domain.failure.Reading;
import java.util.function.Function;

/** An info protocol command with the parser for its response. */
public final class InfoCommand<T> {
  private static final int MAX_RAW_LENGTH = 200;

  private final String text;
  private final Function<String, Reading<T>> reader;
  private final boolean single;

  /**
   * Creates a command.
   *
   * @param text the command without a line terminator
   * @param reader parses a response that is not an error
   */
  public InfoCommand(String text, Function<String, Reading<T>> reader) {
    this.text = text;
    this.reader = reader;
    this.single = !text.isEmpty() && text.chars().noneMatch(Character::isISOControl);
  }

  /** Returns the command without a line terminator. */
  public String text() {
    return text;
  }

  /** Parses a response. */
  public InfoResponse<T> read(String raw) {
    return InfoErrorParser.<T>read(raw)
        .<InfoResponse<T>>map(rejected -> rejected)
        .orElseGet(() -> readValue(raw));
  }

  private InfoResponse<T> readValue(String raw) {
    return switch (reader.apply(raw)) {
      case Reading.Known<T>(T value) -> new Value<>(value);
      case Reading.Unknown<T>(String why) -> new Unparsable<>(truncate(raw), why);
    };
  }

  /** Returns whether the text is a single command. A line break would inject a second one. */
  boolean isSingleCommand() {
    return single;
  }

  private static String truncate(String raw) {
    return raw.length() <= MAX_RAW_LENGTH ? raw : raw.substring(0, MAX_RAW_LENGTH);
  }

  @Override
  public String toString() {
    return text;
  }
}
