package io.acko.domain.aerospike.conffile;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A section of {@code aerospike.conf}.
 *
 * @param label the tokens before the brace: a type such as {@code memory} or a user-defined name.
 *     The list is empty for a section without a label
 */
public record ConfBlock(String name, List<String> label, List<ConfItem> items) implements ConfItem {

  public ConfBlock {
    label = List.copyOf(label);
    items = List.copyOf(items);
    ConfTokens.require(name, label);
  }

  /** Returns the first nested block with this name. */
  public Optional<ConfBlock> block(String key) {
    return ConfFile.block(items, key);
  }

  /** Returns the settings that have one of these names, in order. */
  public Stream<ConfSetting> settings(String... keys) {
    return items.stream()
        .filter(ConfSetting.class::isInstance)
        .map(ConfSetting.class::cast)
        .filter(setting -> List.of(keys).contains(setting.name()));
  }

  /**
   * Returns the values of the last setting with this name. If a setting is repeated, the server
   * uses the last occurrence.
   */
  public Optional<List<String>> values(String key) {
    return settings(key).map(ConfSetting::values).reduce((_, last) -> last);
  }

  /** Returns this block without the items that have this name. */
  public ConfBlock without(String key) {
    return new ConfBlock(
        name, label, items.stream().filter(item -> !item.name().equals(key)).toList());
  }

  /** Returns this block with more items at the end. */
  public ConfBlock with(List<? extends ConfItem> more) {
    List<ConfItem> all = new ArrayList<>(items);
    all.addAll(more);
    return new ConfBlock(name, label, all);
  }
}
