package io.acko.domain.pod.migration;

import java.util.List;
import java.util.Optional;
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
   * unless it is a temporary one. That earlier change then stays too, because the agent can be
   * killed before the server has the new value.
   */
  public ChangedSettings with(MigrationSetting setting, long present, long temporary) {
    Optional<Change> earlier = inForce(setting, present);
    Stream<Change> others = all.stream().filter(other -> !other.setting().equals(setting));
    return new ChangedSettings(Stream.concat(others, earlier.stream()).toList())
        .with(new Change(setting, earlier.map(Change::own).orElse(present), temporary));
  }

  ChangedSettings with(Change change) {
    return new ChangedSettings(Stream.concat(all.stream(), Stream.of(change)).distinct().toList());
  }

  Optional<Change> inForce(MigrationSetting setting, long present) {
    return all.stream()
        .filter(one -> one.setting().equals(setting) && one.isInForce(present))
        .findFirst();
  }
}
