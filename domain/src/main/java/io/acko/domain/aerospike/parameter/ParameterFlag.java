package io.acko.domain.aerospike.parameter;

import io.acko.domain.json.ApiEnum;

/** A property of a parameter in the parameter table. */
public enum ParameterFlag implements ApiEnum {
  /** The server does not start without the parameter. */
  REQUIRED("required"),
  /** The parameter still works, but is deprecated. */
  DEPRECATED("deprecated"),
  /** The address must not be {@code any}. */
  NOT_ANY("not-any"),
  /**
   * Migrations stall if Aerospike nodes have different values. A change is therefore first applied
   * to all running Aerospike nodes.
   */
  UNANIMOUS("together"),
  /**
   * Aerospike nodes with different values form separate clusters, so a rolling change splits the
   * cluster.
   */
  SPLITS_CLUSTER("parts"),
  /** After a change, the Aerospike node no longer reads its existing data. */
  LOSES_DATA("wipes"),
  /** A seed address, which is used only at startup. */
  SEED("seed");

  private final String text;

  ParameterFlag(String text) {
    this.text = text;
  }

  /** Returns the keyword in the table file. */
  @Override
  public String text() {
    return text;
  }
}
