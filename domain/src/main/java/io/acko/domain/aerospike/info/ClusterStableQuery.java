package io.acko.domain.aerospike.info;

import java.util.Optional;
import java.util.StringJoiner;

/**
 * The parameters of the {@code cluster-stable} command.
 *
 * @param size the required cluster size; any size if empty
 * @param ignoreMigrations whether migrations may be in progress
 * @param namespace the namespace whose migrations are checked; all if empty
 */
public record ClusterStableQuery(
    Optional<Integer> size, boolean ignoreMigrations, Optional<String> namespace) {

  /** Requires this cluster size and no migrations. */
  public static ClusterStableQuery atSize(int size) {
    return new ClusterStableQuery(Optional.of(size), false, Optional.empty());
  }

  String text() {
    StringJoiner parameters = new StringJoiner(";", "cluster-stable:", "");
    size.ifPresent(number -> parameters.add("size=" + number));
    if (size.isPresent() || ignoreMigrations) {
      parameters.add("ignore-migrations=" + ignoreMigrations);
    }
    namespace.ifPresent(name -> parameters.add("namespace=" + name));
    return parameters.toString();
  }
}
