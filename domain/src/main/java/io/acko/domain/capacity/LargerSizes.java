package io.acko.domain.capacity;

import java.util.List;
import java.util.stream.Collectors;

/** One edit of the spec that raises sizes, budgets or quotas. */
public record LargerSizes(List<Value> values) {
  /** What a value sets. */
  public enum Target {
    FILE_SIZE,
    DATA_SIZE,
    DEVICE_SIZE,
    POD_MEMORY,
    /** A budget, quota or percentage of a namespace or a set. The breach says which. */
    LIMIT
  }

  /**
   * A setting with its new value.
   *
   * @param breach the usage that the value makes room for, with its namespace and set
   * @param amount in bytes, records or percent
   * @param text such as "filesize to 960M"
   * @param condition what the user must check or do in addition, as the rest of that text
   */
  public record Value(Target target, Usage breach, long amount, String text, String condition) {}

  public LargerSizes {
    values = List.copyOf(values);
  }

  /** Returns the advice for a user who edits the spec by hand. */
  public String text() {
    return values.stream()
        .map(value -> value.text() + value.condition())
        .collect(Collectors.joining(" and ", "set ", ""));
  }
}
