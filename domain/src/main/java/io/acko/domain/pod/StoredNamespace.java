package io.acko.domain.pod;

import java.util.List;

/**
 * An Aerospike namespace whose records outlive the server.
 *
 * @param paths its data files or raw devices, each followed by its shadow; never empty
 */
public record StoredNamespace(String name, List<String> paths) {
  public StoredNamespace {
    paths = List.copyOf(paths);
  }

  public String firstPath() {
    return paths.getFirst();
  }
}
