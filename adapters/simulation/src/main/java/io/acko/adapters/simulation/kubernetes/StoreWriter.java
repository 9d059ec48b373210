package io.acko.adapters.simulation.kubernetes;

import java.util.Locale;

/** The actor that made a write. */
public enum StoreWriter {
  USER,
  /** A node drain, which uses the eviction API. */
  DRAIN,
  OPERATOR,
  STATEFUL_SET_CONTROLLER,
  SCHEDULER,
  KUBELET,
  CLAIM_CONTROLLER,
  GARBAGE_COLLECTOR;

  private final String text = name().toLowerCase(Locale.ROOT).replace('_', '-');

  @Override
  public String toString() {
    return text;
  }
}
