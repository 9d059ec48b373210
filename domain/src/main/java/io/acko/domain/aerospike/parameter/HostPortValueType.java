package io.acko.domain.aerospike.parameter;

import java.util.List;
import java.util.Optional;

/** A host and a port separated by a space, as in a mesh seed. */
record HostPortValueType(NumberRange port) implements ValueType {
  @Override
  public Optional<String> validate(List<String> words) {
    if (words.size() != 2) {
      return Optional.of("must be a host and a port, not '" + String.join(" ", words) + "'");
    }
    String word = words.getLast();
    return ConfNumberParser.size(word)
        .map(number -> port.validate(number, word).map(fault -> "port " + fault))
        .orElse(Optional.of("port must be an unsigned number, not " + word));
  }

  @Override
  public String fix() {
    return "use a host, a space and a port " + port.written();
  }
}
