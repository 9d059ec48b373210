package io.acko.adapters.simulation.aerospike.data;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The integer bins of a record, by name. A {@link StoredRecord} keeps them as {@code a=1,b=2}. */
public record Bins(SortedMap<String, Long> values) {
  /** The bins of a record that does not exist yet. */
  public static final Bins NONE = new Bins(Collections.emptySortedMap());

  /** Reads the result of {@link #text}. */
  public static Bins parse(String text) {
    SortedMap<String, Long> values = new TreeMap<>();
    for (String bin : text.split(",")) {
      int separator = bin.indexOf('=');
      values.put(bin.substring(0, separator), Long.parseLong(bin.substring(separator + 1)));
    }
    return new Bins(values);
  }

  public boolean has(String bin) {
    return values.containsKey(bin);
  }

  /** Returns the value of a bin, or 0 if the record lacks the bin. */
  public long get(String bin) {
    return values.getOrDefault(bin, 0L);
  }

  public Bins with(String bin, long value) {
    SortedMap<String, Long> next = new TreeMap<>(values);
    next.put(bin, value);
    return new Bins(next);
  }

  public Bins increment(String bin) {
    return with(bin, get(bin) + 1);
  }

  public String text() {
    return values.entrySet().stream()
        .map(bin -> bin.getKey() + "=" + bin.getValue())
        .collect(Collectors.joining(","));
  }
}
