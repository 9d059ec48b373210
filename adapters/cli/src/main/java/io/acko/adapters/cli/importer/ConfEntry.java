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

/**
 * A setting or section of an imported {@code aerospike.conf}, with its line number. The translation
 * edits the children in place.
 */
record ConfEntry(int line, String name, String value, boolean isSection, List<ConfEntry> children) {
  static final String ENGINE = "storage-engine";
  static final long MIB = 1L << 20;
  static final long GIB = 1L << 30;

  /** Returns the whole file as a section without a name. */
  static ConfEntry root(ConfFile file, String text) {
    // The parsed items have no line numbers, but each item starts on its own line. So number them
    // in order, and skip the lines that are empty or have only a comment or a closing brace.
    String[] lines = text.split("\n", -1);
    Iterator<Integer> starts =
        IntStream.rangeClosed(1, lines.length)
            .filter(number -> !lines[number - 1].split("#", -1)[0].strip().matches("}?"))
            .iterator();
    return new ConfEntry(1, "", "", /* isSection= */ true, numbered(file.items(), starts));
  }

  private static List<ConfEntry> numbered(List<ConfItem> items, Iterator<Integer> lines) {
    List<ConfEntry> entries = new ArrayList<>();
    for (ConfItem item : items) {
      int line = lines.next();
      entries.add(
          switch (item) {
            case ConfSetting(var name, var values) ->
                new ConfEntry(
                    line, name, String.join(" ", values), name.equals(ENGINE), new ArrayList<>());
            case ConfBlock(var name, var label, var inner) ->
                new ConfEntry(
                    line,
                    name,
                    String.join(" ", label),
                    /* isSection= */ true,
                    numbered(inner, lines));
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

  /** Returns the value as a number of bytes; empty if the value is not a size. */
  Optional<Long> size() {
    return ConfNumberParser.size(value)
        .filter(bytes -> bytes.bitLength() < 54)
        .map(BigInteger::longValue);
  }

  /**
   * Returns the value of a child as a number, or the fallback if the child is absent or not a
   * number.
   */
  long number(String key, long fallback) {
    return get(key).flatMap(ConfEntry::size).orElse(fallback);
  }

  boolean has(String key) {
    return get(key).isPresent();
  }

  /**
   * Returns the storage engine of a namespace. Throws if there is none, so {@link ConfTranslator}
   * first adds an engine to each namespace that lacks one.
   */
  ConfEntry engine() {
    return get(ENGINE).orElseThrow();
  }

  /** Returns whether a namespace has files or devices. */
  boolean isPersistent() {
    return engine().has("file") || engine().has("device");
  }

  /** Returns whether a translated namespace has an eviction threshold. */
  boolean evicts() {
    return number("evict-indexes-memory-pct", 0) > 0 || engine().number("evict-used-pct", 0) > 0;
  }

  /** Converts this section to the type that the domain module uses, which has no line numbers. */
  ConfBlock toBlock() {
    return new ConfBlock(name, words(), children.stream().map(ConfEntry::toItem).toList());
  }

  private ConfItem toItem() {
    return isSection ? toBlock() : new ConfSetting(name, words());
  }

  private List<String> words() {
    return value.isEmpty() ? List.of() : List.of(value.split(" ", -1));
  }

  /**
   * Formats an amount in whole GiB ({@code 4G}) or whole MiB ({@code 512M}) if possible, and
   * otherwise as a plain number.
   */
  static String sizeText(long amount) {
    if (amount == 0 || amount % MIB != 0) {
      return Long.toString(amount);
    }
    return amount % GIB == 0 ? amount / GIB + "G" : amount / MIB + "M";
  }

  /** Returns a new setting with the line number of this entry. */
  ConfEntry as(String otherName, Object otherValue) {
    return new ConfEntry(line, otherName, otherValue.toString(), /* isSection= */ false, List.of());
  }

  String text() {
    return (name + " " + value).strip();
  }
}
