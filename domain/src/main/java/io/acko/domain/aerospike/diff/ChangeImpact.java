package io.acko.domain.aerospike.diff;

import io.acko.domain.aerospike.parameter.ConfigParameter;
import io.acko.domain.aerospike.parameter.ParameterFlag;

/** What a configuration change requires of a running cluster, from least to most disruptive. */
public enum ChangeImpact {
  /** No effect on the servers. */
  NONE,
  /**
   * The change is applied to running servers with {@code set-config}. It is also written to {@code
   * aerospike.conf} for the next start.
   */
  DYNAMIC,
  /** Requires a rolling restart. */
  RESTART,
  /**
   * The servers restart without some of their data, because the data is on other volumes or is
   * wiped.
   */
  NEW_VOLUME_OR_WIPE,
  /** Cannot be rolled out without splitting the cluster. */
  FORBIDDEN;

  /**
   * Returns the impact of changing a parameter. {@code ChangeClassifier} raises the impact for some
   * values, such as a smaller {@code filesize}.
   *
   * @param backed whether the namespace's memory is backed by files or devices
   */
  public static ChangeImpact of(ConfigParameter parameter, boolean backed) {
    if (parameter.is(ParameterFlag.SEED)) {
      return NONE;
    }
    if (parameter.is(ParameterFlag.SPLITS_CLUSTER)) {
      return FORBIDDEN;
    }
    if (parameter.is(ParameterFlag.LOSES_DATA)) {
      return NEW_VOLUME_OR_WIPE;
    }
    return parameter.isDynamic(backed) ? DYNAMIC : RESTART;
  }

  /** Returns the more disruptive of the two. */
  public ChangeImpact max(ChangeImpact other) {
    return compareTo(other) >= 0 ? this : other;
  }
}
