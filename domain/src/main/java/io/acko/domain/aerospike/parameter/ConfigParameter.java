package io.acko.domain.aerospike.parameter;

import java.util.Optional;
import java.util.Set;

/**
 * A parameter in the parameter table.
 *
 * @param context the enclosing sections, such as {@code network/heartbeat}
 * @param unit the unit of a bare number; empty for a count
 * @param most how often the parameter may occur in one section
 * @param since the first server version that supports it; empty if all versions of the table do
 */
public record ConfigParameter(
    String context,
    String name,
    ValueType form,
    String unit,
    ParameterDefault fallback,
    ParameterMutability setConfig,
    Edition edition,
    Set<ParameterFlag> traits,
    int most,
    Optional<ServerVersion> since) {

  public ConfigParameter {
    traits = Set.copyOf(traits);
  }

  /** Returns whether the parameter has this flag. */
  public boolean is(ParameterFlag flag) {
    return traits.contains(flag);
  }

  public boolean isEnterpriseOnly() {
    return edition == Edition.ENTERPRISE;
  }

  public boolean isRepeatable() {
    return most > 1;
  }

  /**
   * Returns whether the value can be changed on a running Community Edition server.
   *
   * @param backed whether the namespace's memory is backed by files or devices
   */
  public boolean isLive(boolean backed) {
    return switch (setConfig) {
      case LIVE, LIVE_UNCHECKED -> true;
      case LIVE_WITH_BACKING -> backed;
      case ENTERPRISE_LIVE, STATIC -> false;
    };
  }
}
