package io.acko.domain.aerospike.conffile;

import java.util.List;

/** Writes a syntax tree in ACKO's format: one line per setting, indented with one tab per level. */
final class ConfWriter {
  private final StringBuilder out = new StringBuilder();

  private ConfWriter() {}

  static String of(ConfFile conf) {
    ConfWriter text = new ConfWriter();
    conf.items().forEach(item -> text.item(0, item));
    return text.out.toString();
  }

  private void item(int depth, ConfItem item) {
    switch (item) {
      case ConfSetting(String name, List<String> values) -> line(depth, name, values, "");
      case ConfBlock(String name, List<String> label, List<ConfItem> items) -> {
        line(depth, name, label, " {");
        items.forEach(inner -> item(depth + 1, inner));
        line(depth, "}", List.of(), "");
      }
    }
  }

  private void line(int depth, String name, List<String> values, String end) {
    out.append("\t".repeat(depth)).append(name);
    values.forEach(value -> out.append(' ').append(value));
    out.append(end).append('\n');
  }
}
