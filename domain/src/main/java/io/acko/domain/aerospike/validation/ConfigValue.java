package io.acko.domain.aerospike.validation;

import io.acko.domain.aerospike.conffile.ConfItem;
import io.acko.domain.aerospike.conffile.ConfSetting;
import io.acko.domain.aerospike.parameter.ConfigParameter;
import java.util.List;

/** One value of a configuration parameter. A repeated parameter has one instance per value. */
public record ConfigValue(ConfigParameter parameter, String path, List<String> tokens)
    implements ConfigElement {

  public ConfigValue {
    tokens = List.copyOf(tokens);
  }

  /** Returns the value in canonical form. */
  public String canonical() {
    return String.join(" ", parameter.type().canonical(tokens));
  }

  /** Returns the value as the user wrote it. */
  public String text() {
    return String.join(" ", tokens);
  }

  @Override
  public ConfItem item() {
    return new ConfSetting(parameter.name(), tokens);
  }
}
