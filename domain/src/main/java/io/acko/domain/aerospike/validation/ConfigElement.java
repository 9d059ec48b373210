package io.acko.domain.aerospike.validation;

import io.acko.domain.aerospike.conffile.ConfItem;

/** One thing a configuration says, with the place in the spec where it says it. */
public sealed interface ConfigElement permits ConfigValue, ConfigStanza {

  /** Its path below the configuration. */
  String path();

  /** It as a part of the file. */
  ConfItem item();
}
