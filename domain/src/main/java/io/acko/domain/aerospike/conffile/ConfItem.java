package io.acko.domain.aerospike.conffile;

/** A setting or a block of {@code aerospike.conf}. */
public sealed interface ConfItem permits ConfSetting, ConfBlock {

  /** Returns the first token of the item's line. */
  String name();
}
