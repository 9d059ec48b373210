package io.acko.domain.aerospike.validation;

import io.acko.domain.aerospike.conffile.ConfItem;

/** A parameter value or a section of a parsed Aerospike configuration. */
public sealed interface ConfigElement permits ConfigValue, ParsedConfigSection {

  /** Returns this element as an item of {@code aerospike.conf}. */
  ConfItem item();
}
