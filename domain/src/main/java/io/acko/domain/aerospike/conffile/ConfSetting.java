package io.acko.domain.aerospike.conffile;

import java.util.List;

/** One line: a name and up to three values; the server would read over a fourth. */
public record ConfSetting(String name, List<String> values) implements ConfItem {

  public ConfSetting {
    values = List.copyOf(values);
    ConfTokens.require(name, values);
  }

  public ConfSetting(String name, String value) {
    this(name, List.of(value));
  }
}
