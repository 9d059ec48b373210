package io.acko.domain.aerospike.info;

import io.acko.domain.aerospike.info.InfoResponse.Rejected;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes the error formats of info responses (8.1.2). */
final class InfoErrorParser {
  private static final Pattern NUMBERED =
      Pattern.compile("(?:ERROR|FAIL):(\\d{0,4}):(.*)", Pattern.DOTALL);

  /** Any response with an error prefix is an error, even in an unknown format. */
  private static final Pattern ERROR = Pattern.compile("(?is)(?:ERROR|FAIL)(?:[:=].*)?");

  private InfoErrorParser() {}

  static <T> Optional<Rejected<T>> read(String raw) {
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

  /** {@code sindex-list} repeats its error. */
  private static String withoutRepetition(String text) {
    int again = text.indexOf(";ERROR:");
    return again < 0 ? text : text.substring(0, again);
  }

  /** A switch would hash the whole response, which can have thousands of characters. */
  private static Optional<InfoErrorCode> unmarked(String raw) {
    if (raw.equals("type=unknown") || raw.equals("ns_type=unknown")) {
      return Optional.of(InfoErrorCode.NAMESPACE);
    }
    return raw.equals("ignored-by-non-principal")
        ? Optional.of(InfoErrorCode.NOT_PRINCIPAL)
        : Optional.empty();
  }
}
