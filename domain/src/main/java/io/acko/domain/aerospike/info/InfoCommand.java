package io.acko.domain.aerospike.info;

import io.acko.domain.aerospike.info.InfoResponse.Rejected;
import io.acko.domain.aerospike.info.InfoResponse.Unparsable;
import io.acko.domain.aerospike.info.InfoResponse.Value;
import io.acko.domain.failure.Reading;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An info protocol command with the parser for its response. */
public final class InfoCommand<T> {
  private static final Pattern NUMBERED =
      Pattern.compile("(?:ERROR|FAIL):(\\d{0,4}):(.*)", Pattern.DOTALL);

  /** Any response with an error prefix is an error, even in an unknown format. */
  private static final Pattern ERROR = Pattern.compile("(?is)(?:ERROR|FAIL)(?:[:=].*)?");

  private static final int MAX_RAW_LENGTH = 200;

  private final InfoText text;
  private final Function<String, Reading<T>> reader;

  /**
   * Creates a command.
   *
   * @param text the command without a line terminator
   * @param reader parses a response that is not an error
   */
  public InfoCommand(InfoText text, Function<String, Reading<T>> reader) {
    this.text = text;
    this.reader = reader;
  }

  /** Returns the command without a line terminator. */
  public String text() {
    return text.text();
  }

  /** Parses a response. */
  public InfoResponse<T> read(String raw) {
    Optional<Rejected<T>> error = readError(raw);
    return error.isPresent() ? error.get() : readValue(raw);
  }

  private InfoResponse<T> readValue(String raw) {
    return switch (reader.apply(raw)) {
      case Reading.Known<T>(T value) -> new Value<>(value);
      case Reading.Unknown<T>(String why) -> new Unparsable<>(truncate(raw), why);
    };
  }

  /** Returns whether the command may be sent. */
  boolean isValid() {
    return text.isValid();
  }

  private static String truncate(String raw) {
    return raw.length() <= MAX_RAW_LENGTH ? raw : raw.substring(0, MAX_RAW_LENGTH);
  }

  @Override
  public String toString() {
    return text.text();
  }

  /** Recognizes the error formats of info responses (server 8.1.2). */
  private static <T> Optional<Rejected<T>> readError(String raw) {
    if (!raw.regionMatches(true, 0, "ERROR", 0, 5) && !raw.regionMatches(true, 0, "FAIL", 0, 4)) {
      return unmarked(raw).map(code -> new Rejected<>(code, raw));
    }
    Matcher numbered = NUMBERED.matcher(raw);
    if (numbered.matches()) {
      return Optional.of(
          new Rejected<>(code(numbered.group(1)), withoutRepetition(numbered.group(2))));
    }
    InfoErrorCode code =
        raw.equals("error=not_found") ? InfoErrorCode.NOT_FOUND : InfoErrorCode.UNSPECIFIC;
    return ERROR.matcher(raw).matches() ? Optional.of(new Rejected<>(code, raw)) : Optional.empty();
  }

  private static InfoErrorCode code(String digits) {
    return digits.isEmpty()
        ? InfoErrorCode.UNSPECIFIC
        : new InfoErrorCode(Integer.parseInt(digits));
  }

  /** Keeps only the first copy of an error text, because {@code sindex-list} repeats its error. */
  private static String withoutRepetition(String text) {
    int again = text.indexOf(";ERROR:");
    return again < 0 ? text : text.substring(0, again);
  }

  /**
   * Recognizes errors that have no error prefix. It avoids a switch, which would hash a response of
   * possibly thousands of characters.
   */
  private static Optional<InfoErrorCode> unmarked(String raw) {
    if (raw.equals("type=unknown") || raw.equals("ns_type=unknown")) {
      return Optional.of(InfoErrorCode.NAMESPACE);
    }
    return raw.equals("ignored-by-non-principal")
        ? Optional.of(InfoErrorCode.NOT_PRINCIPAL)
        : Optional.empty();
  }
}
