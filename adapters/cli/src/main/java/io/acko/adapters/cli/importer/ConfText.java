package io.acko.adapters.cli.importer;

import io.acko.adapters.ui.file.UsageException;
import java.util.List;

/** Checks the size and the characters of an {@code aerospike.conf} before it is parsed. */
final class ConfText {
  /** In characters. A ConfigMap holds no more. */
  private static final int MAX_LENGTH = 1 << 20;

  private static final int MAX_LINES = 20_000;

  /** In characters. The server reads 1,023 bytes of a line, but a template's line can be longer. */
  private static final int MAX_LINE_LENGTH = 4096;

  private ConfText() {}

  /**
   * @param name what the line numbers refer to
   * @throws UsageException if the text is too large, or starts with a byte order mark
   */
  static void requireImportable(String name, String text) {
    List<String> lines = text.lines().limit(MAX_LINES + 1).toList();
    if (text.length() > MAX_LENGTH || lines.size() > MAX_LINES) {
      throw new UsageException(
          "%s is larger than the limit for an aerospike.conf, which is 1 MiB and %s lines; check that it is the right file"
              .formatted(name, MAX_LINES));
    }
    if (text.startsWith("\uFEFF")) {
      throw new UsageException(
          name
              + ": line 1: the file starts with a byte order mark (BOM), which the server rejects too; save it as UTF-8 without a BOM");
    }
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).length() > MAX_LINE_LENGTH) {
        throw new UsageException(
            "%s: line %s is longer than the limit of %s characters; write one setting per line"
                .formatted(name, i + 1, MAX_LINE_LENGTH));
      }
    }
  }

  /**
   * Rejects each entry below a section that had bytes which are not UTF-8. A manifest cannot hold
   * such bytes, and a set with a changed name would be another set.
   */
  static void rejectInvalidBytes(ConfEntry section, ConfEditor editor) {
    for (ConfEntry entry : section.children()) {
      if (entry.text().contains("\uFFFD")) {
        editor.reject(
            entry,
            "this line is not valid UTF-8; correct its characters, and save the file as UTF-8");
      }
      rejectInvalidBytes(entry, editor);
    }
  }
}
