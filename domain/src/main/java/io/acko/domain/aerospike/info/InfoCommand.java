package io.acko.domain.aerospike.info;

import io.acko.domain.aerospike.info.InfoResponse.Unparsable;
import io.acko.domain.aerospike.info.InfoResponse.Value;
import io.acko.domain.failure.Reading;
import java.util.function.Function;

/** One command of the info protocol together with the way its answer is read. */
public final class InfoCommand<T> {
  private static final int KEPT = 200;

  private final String text;
  private final Function<String, Reading<T>> reader;
  private final boolean one;

  /**
   * A command.
   *
   * @param text as it is sent, without its line end
   * @param reader reads an answer that is no error; what it does not know is unparsable
   */
  public InfoCommand(String text, Function<String, Reading<T>> reader) {
    this.text = text;
    this.reader = reader;
    this.one = !text.isEmpty() && text.chars().noneMatch(Character::isISOControl);
  }

  /** What is sent, without its line end. */
  public String text() {
    return text;
  }

  /** What an answer means. */
  public InfoResponse<T> read(String raw) {
    return InfoErrorParser.<T>read(raw)
        .<InfoResponse<T>>map(refused -> refused)
        .orElseGet(() -> readValue(raw));
  }

  private InfoResponse<T> readValue(String raw) {
    return switch (reader.apply(raw)) {
      case Reading.Known<T>(T value) -> new Value<>(value);
      case Reading.Unknown<T>(String why) -> new Unparsable<>(beginning(raw), why);
    };
  }

  /** Whether servers take the text for one command: a line end within would begin another. */
  boolean isOne() {
    return one;
  }

  private static String beginning(String raw) {
    return raw.length() <= KEPT ? raw : raw.substring(0, KEPT);
  }

  @Override
  public String toString() {
    return text;
  }
}
