package io.acko.domain.aerospike.conffile;

import java.util.List;

/** A line with a name and up to three values. The server ignores further values. */
public record ConfSetting(String name, List<String> values) implements ConfItem {

  public ConfSetting {
    values = List.copyOf(values);
    ConfTokens.require(name, values);
  }

  public ConfSetting(String name, String value) {
    this(name, List.of(value));
  }
}
