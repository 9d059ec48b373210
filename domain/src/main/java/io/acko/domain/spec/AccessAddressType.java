package io.acko.domain.spec;

import io.acko.domain.api.PersistedKey;

/**
 * The two addresses that an Aerospike node advertises: the access address and the alternate access
 * address.
 */
public enum AccessAddressType {
  ACCESS("accessType", "access", "MY_ACCESS"),
  ALTERNATE("alternateAccessType", "alternate-access", "MY_ALTERNATE_ACCESS");

  private final String field;
  private final String setting;
  private final String placeholder;

  AccessAddressType(String field, String setting, String placeholder) {
    this.field = field;
    this.setting = setting;
    this.placeholder = placeholder;
  }

  /** Returns the field of {@code aerospikeNetworkPolicy} that selects the address type. */
  public String field() {
    return field;
  }

  /** Returns the Aerospike parameter for the address. */
  public String addressSetting() {
    return setting + "-address";
  }

  /** Returns the Aerospike parameter for the port. */
  public String portSetting() {
    return setting + "-port";
  }

  /** Returns the placeholder for the address in {@code aerospike.conf}. */
  public String addressPlaceholder() {
    return placeholder + "_ADDRESS";
  }

  /** Returns the placeholder for the port in {@code aerospike.conf}. */
  public String portPlaceholder() {
    return placeholder + "_PORT";
  }

  /** Returns the Kubernetes node annotation that holds the address for {@code configuredIP}. */
  public String nodeAnnotation() {
    return switch (this) {
      case ACCESS -> PersistedKey.ACCESS_ADDRESS.key();
      case ALTERNATE -> PersistedKey.ALTERNATE_ACCESS_ADDRESS.key();
    };
  }
}
