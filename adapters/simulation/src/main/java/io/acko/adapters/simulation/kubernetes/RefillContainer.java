package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.spec.ObjectNames;
import java.util.List;
import java.util.Optional;

/**
 * The init container that empties a pod's storage for a refill, as the pod defines it. In a refill,
 * the server starts empty and receives its records from the other Aerospike nodes.
 *
 * @param command the operator's command; empty if there is none
 * @param places the data files and devices that the script receives as arguments, each as {@code
 *     NAMESPACE=PATH}
 */
public record RefillContainer(String command, List<String> places) {
  public RefillContainer {
    places = List.copyOf(places);
  }

  /** Returns the container of a pod, if it has one. */
  public static Optional<RefillContainer> of(StoredObject pod) {
    return pod.spec().list("initContainers").maps().stream()
        .filter(one -> one.text("name").equals(Optional.of(ObjectNames.REFILL_CONTAINER)))
        .findFirst()
        .map(
            one ->
                new RefillContainer(
                    pod.annotation(ObjectNames.REFILL_COMMAND).orElse(""),
                    // Skips "bash", "-c", the script and its name.
                    one.list("command").texts().stream().skip(4).toList()));
  }

  /**
   * Returns the files and devices that the command allows the container to empty. The command must
   * have the form {@code refill CLUSTER_KEY IGNORE_MIGRATIONS NAMESPACES PEER...}, with commas
   * between the Aerospike namespaces.
   */
  public List<String> authorizedPaths() {
    List<String> namespaces = List.of(words().get(3).split(",", -1));
    return places.stream()
        .map(place -> place.split("=", 2))
        .filter(place -> namespaces.contains(place[0]))
        .map(place -> place[1])
        .toList();
  }

  List<String> words() {
    return List.of(command.lines().findFirst().orElse("").split(" ", -1));
  }

  /** Returns the cluster key that each header must have, if the command has one. */
  Optional<String> leftKey() {
    return command.lines().skip(1).findFirst();
  }
}
