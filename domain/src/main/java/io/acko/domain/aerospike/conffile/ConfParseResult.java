package io.acko.domain.aerospike.conffile;

/** The result of parsing {@code aerospike.conf}. */
public sealed interface ConfParseResult {

  /** The file was parsed. */
  record Parsed(ConfFile conf) implements ConfParseResult {}

  /** A syntax error at a 1-based line number. */
  record SyntaxError(int line, String why) implements ConfParseResult {}
}
