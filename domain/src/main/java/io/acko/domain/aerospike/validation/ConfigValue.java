package io.acko.domain.aerospike.validation;

import io.acko.domain.aerospike.conffile.ConfItem;
import io.acko.domain.aerospike.conffile.ConfSetting;
import io.acko.domain.aerospike.parameter.ConfigParameter;
import java.util.List;

/** A value of a parameter of the table; several values of one are several entries. */
public record ConfigValue(ConfigParameter parameter, String path, List<String> words)
    implements ConfigElement {

  public ConfigValue {
    words = List.copyOf(words);
  }

  /** The value in the one way of writing it. */
  public String canonical() {
    return String.join(" ", parameter.form().canonical(words));
  }

  /** The value as it is written. */
  public String text() {
    return String.join(" ", words);
  }

  @Override
  public ConfItem item() {
    return new ConfSetting(parameter.name(), words);
  }
}
