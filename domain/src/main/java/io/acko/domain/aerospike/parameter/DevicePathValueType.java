package io.acko.domain.aerospike.parameter;

import java.util.List;
import java.util.Optional;

/** The path of a device or file, optionally followed by the path of its shadow device. */
record DevicePathValueType() implements ValueType {
  @Override
  public Optional<String> validate(List<String> words) {
    return switch (words.size()) {
      case 0 -> Optional.of("must have a value specified");
      case 1, 2 -> Optional.empty();
      default ->
          Optional.of("must be a path and an optional shadow path, not " + words.size() + " words");
    };
  }

  @Override
  public String fix() {
    return "use one path, optionally followed by a space and its shadow path, and a list"
        + " for several devices";
  }
}
