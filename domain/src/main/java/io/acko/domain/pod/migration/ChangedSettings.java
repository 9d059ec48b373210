package io.acko.domain.pod.migration;

import java.util.List;
import java.util.stream.Stream;

/** The settings other than the limit that the agent has changed, or is about to change. */
public record ChangedSettings(List<Change> all) {
  public static final ChangedSettings NONE = new ChangedSettings(List.of());

  /** One setting with the server's own value and the agent's temporary value. */
  public record Change(MigrationSetting setting, long own, long temporary) {
    /** Returns false if someone has set another value meanwhile. That value then stays. */
    public boolean isInForce(long present) {
      return present == temporary;
    }
  }

  public ChangedSettings {
    all = List.copyOf(all);
  }

  /**
   * Adds a change that the agent is about to make. The present value counts as the server's own,
   * unless it is the agent's last temporary value.
   */
  public ChangedSettings with(MigrationSetting setting, long present, long temporary) {
    long own =
        all.stream()
            .filter(earlier -> earlier.setting().equals(setting) && earlier.isInForce(present))
            .map(Change::own)
            .findFirst()
            .orElse(present);
    return with(new Change(setting, own, temporary));
  }

  ChangedSettings with(Change change) {
    return new ChangedSettings(
        Stream.concat(
                all.stream().filter(other -> !other.setting().equals(change.setting())),
                Stream.of(change))
            .toList());
  }
}
