package io.acko.domain.aerospike.conffile;

/** What came of reading a file. */
public sealed interface ConfParseResult {

  /** The file as a tree. */
  record Read(ConfFile conf) implements ConfParseResult {}

  /** The file is none; the line counts from 1, comments and empty lines included. */
  record Unreadable(int line, String why) implements ConfParseResult {}
}
