package io.acko.adapters.crd.yaml;

/**
 * Limits how deep and how large the documents of one file are. The limits apply while the file is
 * parsed, so a file beyond them costs no more time or memory than a file within them. {@link
 * InputText} limits the bytes.
 */
final class InputLimits {
  /** How many maps and lists may be inside each other. A CRD with a pod template has about 30. */
  private static final int MAX_DEPTH = 64;

  /** How many keys and values a file may have. A valid spec has at most 10,000 values. */
  private static final int MAX_VALUES = 250_000;

  /** How many keys and values the aliases of a file may repeat. */
  private static final int MAX_REPEATED = 100_000;

  private int values;
  private int repeated;

  /** Stops the parser. The message has the cause and the fix, and no location. */
  static final class Exceeded extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Counted from 1. */
    final int line;

    Exceeded(int line, String message) {
      super(message);
      this.line = line;
    }
  }

  static void requireDepth(int depth, int line) {
    if (depth > MAX_DEPTH) {
      throw new Exceeded(
          line,
          "maps and lists are nested too deeply; the limit is "
              + MAX_DEPTH
              + " levels, so check the brackets and the indentation");
    }
  }

  void countValue(int line) {
    if (++values > MAX_VALUES) {
      throw new Exceeded(
          line, "the file has more than " + MAX_VALUES + " keys and values; split it");
    }
  }

  void countRepeated(int count, int line) {
    repeated += count;
    if (repeated > MAX_REPEATED) {
      throw new Exceeded(
          line,
          "the YAML aliases (*name) expand to more than "
              + MAX_REPEATED
              + " values; use fewer aliases, especially inside other anchors");
    }
  }
}
