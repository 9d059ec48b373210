package io.acko.adapters.cli.importer;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.conffile.ConfItem;
import io.acko.domain.aerospike.conffile.ConfSetting;
import io.acko.domain.aerospike.parameter.ConfNumberParser;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A setting or section with its line in the file. The translation edits the children in place. */
record ConfEntry(int line, String name, String value, boolean isSection, List<ConfEntry> children) {

  /** Returns the whole file as a section without a name. */
  static ConfEntry root(ConfFile file, String text) {
    // Each item starts on a line of its own.
    String[] lines = text.split("\n", -1);
    Iterator<Integer> starts =
        IntStream.rangeClosed(1, lines.length)
            .filter(number -> !lines[number - 1].split("#", -1)[0].strip().matches("}?"))
            .iterator();
    return new ConfEntry(1, "", "", true, numbered(file.items(), starts));
  }

  private static List<ConfEntry> numbered(List<ConfItem> items, Iterator<Integer> lines) {
    List<ConfEntry> entries = new ArrayList<>();
    for (ConfItem item : items) {
      int line = lines.next();
      entries.add(
          switch (item) {
            case ConfSetting(var name, var values) ->
                new ConfEntry(
                    line,
                    name,
                    String.join(" ", values),
                    name.equals("storage-engine"),
                    new ArrayList<>());
            case ConfBlock(var name, var label, var inner) ->
                new ConfEntry(line, name, String.join(" ", label), true, numbered(inner, lines));
          });
    }
    return entries;
  }

  /** Returns the children with this name. */
  List<ConfEntry> all(String key) {
    return children.stream().filter(child -> child.name.equals(key)).toList();
  }

  /** Returns the last child with this name, which is the one that the server uses. */
  Optional<ConfEntry> get(String key) {
    return all(key).reversed().stream().findFirst();
  }

  /** Returns the value as a number of bytes; empty if it is not one. */
  Optional<Long> size() {
    return ConfNumberParser.size(value)
        .filter(bytes -> bytes.bitLength() < 54)
        .map(BigInteger::longValue);
  }

  /** Returns a setting that stems from this line. */
  ConfEntry as(String otherName, Object otherValue) {
    return new ConfEntry(line, otherName, otherValue.toString(), false, List.of());
  }

  String text() {
    return (name + " " + value).strip();
  }
}
