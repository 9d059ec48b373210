package io.acko.domain.aerospike.conffile;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The syntax tree of {@code aerospike.conf}, as {@link #text} writes it and {@link ConfParser}
 * parses it.
 */
public record ConfFile(List<ConfItem> items) {

  public ConfFile {
    items = List.copyOf(items);
  }

  /** Returns the first top-level block with this name. */
  public Optional<ConfBlock> block(String name) {
    return block(items, name);
  }

  /** Returns all top-level blocks with this name, in order. */
  public List<ConfBlock> blocks(String name) {
    return blocks(items, name).toList();
  }

  /**
   * Returns a copy of this file in which {@code change} is applied to each block at the path. If
   * the path has no block, the copy is unchanged.
   */
  public ConfFile change(UnaryOperator<ConfBlock> change, String... path) {
    return new ConfFile(changed(items, List.of(path), change));
  }

  /**
   * Returns the text in the Go operator's format: one line per setting, indented with one tab per
   * level.
   */
  public String text() {
    StringBuilder out = new StringBuilder();
    write(items, "", out);
    return out.toString();
  }

  private static void write(List<ConfItem> items, String indent, StringBuilder out) {
    for (ConfItem item : items) {
      out.append(indent).append(item.name());
      switch (item) {
        case ConfSetting setting ->
            setting.values().forEach(value -> out.append(' ').append(value));
        case ConfBlock block -> {
          block.label().forEach(word -> out.append(' ').append(word));
          out.append(" {\n");
          write(block.items(), indent + "\t", out);
          out.append(indent).append('}');
        }
      }
      out.append('\n');
    }
  }

  static Optional<ConfBlock> block(List<ConfItem> items, String name) {
    return blocks(items, name).findFirst();
  }

  private static Stream<ConfBlock> blocks(List<ConfItem> items, String name) {
    return items.stream()
        .filter(ConfBlock.class::isInstance)
        .map(ConfBlock.class::cast)
        .filter(block -> block.name().equals(name));
  }

  private static List<ConfItem> changed(
      List<ConfItem> items, List<String> path, UnaryOperator<ConfBlock> change) {
    return items.stream()
        .map(
            item ->
                item instanceof ConfBlock block && block.name().equals(path.getFirst())
                    ? inside(block, path.subList(1, path.size()), change)
                    : item)
        .toList();
  }

  private static ConfItem inside(
      ConfBlock block, List<String> path, UnaryOperator<ConfBlock> change) {
    return path.isEmpty()
        ? change.apply(block)
        : new ConfBlock(block.name(), block.label(), changed(block.items(), path, change));
  }
}
