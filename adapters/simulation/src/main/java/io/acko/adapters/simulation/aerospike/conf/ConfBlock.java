package io.acko.adapters.simulation.aerospike.conf;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A parsed configuration context, with its entries in file order. */
public final class ConfBlock {
  private final String kind;
  private final String name;
  private final List<Entry> entries = new ArrayList<>();
  private final List<ConfBlock> inner = new ArrayList<>();

  /** A parameter. The words of its value are separated by single spaces. */
  public record Entry(String name, String value) {}

  ConfBlock(String kind, String name) {
    this.kind = kind;
    this.name = name;
  }

  void add(String entry, String value) {
    entries.add(new Entry(entry, value));
  }

  void add(ConfBlock block) {
    inner.add(block);
  }

  public String kind() {
    return kind;
  }

  /** Returns the block's argument, such as the namespace name. */
  public String name() {
    return name;
  }

  public List<Entry> entries() {
    return List.copyOf(entries);
  }

  /** Returns the child blocks of a kind. */
  public List<ConfBlock> all(String desired) {
    return inner.stream().filter(block -> block.kind().equals(desired)).toList();
  }

  public List<ConfBlock> blocks() {
    return List.copyOf(inner);
  }

  /** Returns the last child block of a kind, or an empty block. */
  public ConfBlock block(String desired) {
    List<ConfBlock> all = all(desired);
    return all.isEmpty() ? new ConfBlock(desired, "") : all.getLast();
  }

  public boolean has(String desired) {
    return !all(desired).isEmpty();
  }

  /** Returns the last value of a parameter. */
  public Optional<String> value(String entry) {
    List<String> all = values(entry);
    return all.isEmpty() ? Optional.empty() : Optional.of(all.getLast());
  }

  public List<String> values(String entry) {
    return entries.stream().filter(one -> one.name().equals(entry)).map(Entry::value).toList();
  }

  public long number(String entry, long otherwise) {
    return value(entry)
        .flatMap(ConfNumbers::size)
        .map(number -> number.longValue())
        .orElse(otherwise);
  }

  /** Returns whether the value is {@code true}, ignoring case. */
  public boolean isTrue(String entry) {
    return value(entry).filter(text -> text.equalsIgnoreCase("true")).isPresent();
  }
}
