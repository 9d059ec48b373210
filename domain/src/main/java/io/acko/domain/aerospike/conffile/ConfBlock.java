package io.acko.domain.aerospike.conffile;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A block: its name, the words before its brace, and what is inside.
 *
 * @param label a type such as {@code memory}, a name the user gave, or nothing
 */
public record ConfBlock(String name, List<String> label, List<ConfItem> items) implements ConfItem {

  public ConfBlock {
    label = List.copyOf(label);
    items = List.copyOf(items);
    ConfTokens.require(name, label);
  }

  /** The first block of this name inside. */
  public Optional<ConfBlock> block(String wanted) {
    return ConfFile.block(items, wanted);
  }

  /** The values of the last line of this name, which is the one that counts. */
  public Optional<List<String>> values(String wanted) {
    return items.stream()
        .filter(ConfSetting.class::isInstance)
        .map(ConfSetting.class::cast)
        .filter(setting -> setting.name().equals(wanted))
        .map(ConfSetting::values)
        .reduce((_, last) -> last);
  }

  /** This with more inside, at the end. */
  public ConfBlock with(List<? extends ConfItem> more) {
    List<ConfItem> all = new ArrayList<>(items);
    all.addAll(more);
    return new ConfBlock(name, label, all);
  }
}
