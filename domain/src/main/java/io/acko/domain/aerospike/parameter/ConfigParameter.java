package io.acko.domain.aerospike.parameter;

import java.util.Optional;
import java.util.Set;

/**
 * A parameter in the parameter table.
 *
 * <p>The parameter table lists what a server version accepts in {@code aerospike.conf}.
 *
 * @param context the enclosing sections, such as {@code network/heartbeat}
 * @param unit the unit of a number without a suffix; empty if the value is a count
 * @param maxOccurrences how often the parameter may occur in one section
 * @param since the first server version that supports the parameter; empty if the parameter exists
 *     in all versions that the table covers
 */
public record ConfigParameter(
    String context,
    String name,
    ValueType type,
    String unit,
    ParameterDefault defaultValue,
    ParameterMutability mutability,
    boolean isEnterpriseOnly,
    Set<ParameterFlag> flags,
    int maxOccurrences,
    Optional<ServerVersion> since) {

  public ConfigParameter {
    flags = Set.copyOf(flags);
  }

  /**
   * Returns a definition for a name that is not in the table. The parameter may occur several
   * times, and changing it requires a restart.
   */
  public static ConfigParameter unknown(String context, String name) {
    return new ConfigParameter(
        context,
        name,
        new StringValueType("value", 1, 1000),
        "",
        new ParameterDefault.None(),
        ParameterMutability.STATIC,
        /* isEnterpriseOnly= */ false,
        Set.of(),
        Integer.MAX_VALUE,
        Optional.empty());
  }

  /** Returns whether the parameter has this flag. */
  public boolean is(ParameterFlag flag) {
    return flags.contains(flag);
  }

  public boolean isRepeatable() {
    return maxOccurrences > 1;
  }

  /**
   * Returns whether the value can be changed on a running Community Edition server.
   *
   * @param backed whether the namespace's memory is backed by files or devices
   */
  public boolean isDynamic(boolean backed) {
    return switch (mutability) {
      case DYNAMIC, DYNAMIC_UNCHECKED -> true;
      case DYNAMIC_WITH_BACKING -> backed;
      case ENTERPRISE_DYNAMIC, STATIC -> false;
    };
  }
}
