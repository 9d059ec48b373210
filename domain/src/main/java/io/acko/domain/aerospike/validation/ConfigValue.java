package io.acko.domain.aerospike.validation;

import io.acko.domain.aerospike.conffile.ConfItem;
import io.acko.domain.aerospike.conffile.ConfSetting;
import io.acko.domain.aerospike.parameter.ConfigParameter;
import java.util.List;

/** One value of a configuration parameter. A repeated parameter has one instance per value. */
public record ConfigValue(ConfigParameter parameter, String path, List<String> words)
    implements ConfigElement {

  public ConfigValue {
    words = List.copyOf(words);
  }

  /** Returns the value in canonical form. */
  public String canonical() {
    return String.join(" ", parameter.form().canonical(words));
  }

  /** Returns the value as the user wrote it. */
  public String text() {
    return String.join(" ", words);
  }

  @Override
  public ConfItem item() {
    return new ConfSetting(parameter.name(), words);
  }
}
