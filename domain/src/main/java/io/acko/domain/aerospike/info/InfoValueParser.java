package io.acko.domain.aerospike.info;

import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonPrinter;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Parses the numbers, booleans, names and lists in info responses. */
final class InfoValueParser {
  private static final Pattern GENERATION = Pattern.compile("-?[0-9]{1,18}");
  private static final Pattern HEX = Pattern.compile("[0-9A-Fa-f]{1,16}");
  private static final Pattern VERSION =
      Pattern.compile("[0-9]{1,9}+(?:\\.[0-9]{1,9}+){1,9}+\\S{0,64}");
  private static final int MAX_LONG_DIGITS = 18;
  private static final int MAX_INT_DIGITS = 9;
  private static final int MAX_SHOWN_LENGTH = 60;

  /**
   * The maximum length of a name or a list of names. A server allows 32 namespaces of 31
   * characters.
   */
  private static final int MAX_TEXT_LENGTH = 1024;

  private static final int MAX_ITEMS = 32;

  private InfoValueParser() {}

  static Reading<OkResponse> ok(String text) {
    return text.equals("ok")
        ? new Reading.Known<>(OkResponse.OK)
        : new Reading.Unknown<>("neither ok nor an error: " + abbreviate(text));
  }

  static Reading<Long> count(String text) {
    return isDigits(text, MAX_LONG_DIGITS)
        ? new Reading.Known<>(Long.parseLong(text))
        : new Reading.Unknown<>("is not a number: " + abbreviate(text));
  }

  static Reading<Integer> number(String text) {
    return isDigits(text, MAX_INT_DIGITS)
        ? new Reading.Known<>(Integer.parseInt(text))
        : new Reading.Unknown<>("is not a number: " + abbreviate(text));
  }

  private static boolean isDigits(String text, int maxDigits) {
    boolean digits = !text.isEmpty() && text.length() <= maxDigits;
    for (int i = 0; digits && i < text.length(); i++) {
      digits = text.charAt(i) >= '0' && text.charAt(i) <= '9';
    }
    return digits;
  }

  /** Parses a generation counter, which starts at -1. */
  static Reading<Long> generation(String text) {
    return GENERATION.matcher(text).matches()
        ? new Reading.Known<>(Long.parseLong(text))
        : new Reading.Unknown<>("is not a number: " + abbreviate(text));
  }

  static Reading<Boolean> bool(String text) {
    return switch (text) {
      case "true" -> new Reading.Known<>(true);
      case "false" -> new Reading.Known<>(false);
      default -> new Reading.Unknown<>("is neither true nor false: " + abbreviate(text));
    };
  }

  /** Parses a node id or a cluster key. */
  static Reading<String> hex(String text) {
    return HEX.matcher(text).matches()
        ? new Reading.Known<>(text)
        : new Reading.Unknown<>("is not hexadecimal: " + abbreviate(text));
  }

  /** Parses a version such as {@code 8.1.2.0}. */
  static Reading<String> version(String text) {
    return VERSION.matcher(text).matches()
        ? new Reading.Known<>(text)
        : new Reading.Unknown<>("is not a version: " + abbreviate(text));
  }

  /** Accepts any short text that is not blank. */
  static Reading<String> nonBlank(String text) {
    if (text.length() > MAX_TEXT_LENGTH) {
      return new Reading.Unknown<>("is too large: " + text.length() + " characters");
    }
    return text.isBlank() ? new Reading.Unknown<>("is empty") : new Reading.Known<>(text);
  }

  static Reading<List<String>> list(String text, char separator) {
    List<String> items = split(text, separator);
    return items.size() > MAX_ITEMS
        ? new Reading.Unknown<>("is too large: " + items.size() + " items")
        : new Reading.Known<>(items);
  }

  /** Splits a list, ignoring a trailing separator. */
  static List<String> split(String text, char separator) {
    List<String> parts = new ArrayList<>();
    int from = 0;
    while (from < text.length()) {
      int to = text.indexOf(separator, from);
      int end = to < 0 ? text.length() : to;
      parts.add(text.substring(from, end));
      from = end + 1;
    }
    return List.copyOf(parts);
  }

  /** Truncates a text for a message. */
  static String abbreviate(String text) {
    return JsonPrinter.abbreviate(text, MAX_SHOWN_LENGTH);
  }
}
