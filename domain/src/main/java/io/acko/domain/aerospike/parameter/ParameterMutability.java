package io.acko.domain.aerospike.parameter;

import io.acko.domain.json.ApiEnum;

/** Whether {@code set-config} can change a parameter on a running server. */
public enum ParameterMutability implements ApiEnum {
  /** Dynamic, with the same range check as at startup. */
  DYNAMIC("live"),
  /**
   * Dynamic, but without a range check: {@code set-config} accepts values that the server rejects
   * at startup.
   */
  DYNAMIC_UNCHECKED("live-unchecked"),
  /** Dynamic if the namespace's memory is backed by files or devices. */
  DYNAMIC_WITH_BACKING("live-with-backing"),
  /** Dynamic in Enterprise Edition only. */
  ENTERPRISE_DYNAMIC("ee-live"),
  /** A change requires a restart. */
  STATIC("static");

  private final String text;

  ParameterMutability(String text) {
    this.text = text;
  }

  /** Returns the keyword in the table file. */
  @Override
  public String text() {
    return text;
  }
}
