package io.acko.domain.pod.refill;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.pod.StoredNamespace;
import java.util.ArrayList;
import java.util.List;

/**
 * The data files and devices that the init container may empty, with their shadows. They are part
 * of the pod's spec, so they stay the same when the cluster's spec changes.
 *
 * @param places the arguments of the container, each as {@code NAMESPACE=PATH}
 */
public record RefillStorage(List<String> places) {
  public RefillStorage {
    places = List.copyOf(places);
  }

  /** Returns the storage that a configuration gives these Aerospike namespaces. */
  public static RefillStorage in(ConfFile conf, List<String> namespaces) {
    List<String> places = new ArrayList<>();
    for (ConfBlock namespace : conf.blocks("namespace")) {
      String name = String.join(" ", namespace.label());
      new ConfFile(namespace.items())
          .blocks("storage-engine").stream()
              .filter(_ -> namespaces.contains(name))
              .flatMap(engine -> engine.settings("file", "device"))
              .flatMap(setting -> setting.values().stream())
              .forEach(path -> places.add(name + "=" + path));
    }
    return new RefillStorage(places);
  }

  /** Returns those of these Aerospike namespaces that have any storage. */
  public List<StoredNamespace> of(List<String> namespaces) {
    return namespaces.stream()
        .distinct()
        .map(name -> new StoredNamespace(name, pathsOf(List.of(name))))
        .filter(namespace -> !namespace.paths().isEmpty())
        .toList();
  }

  /** Returns the paths of these Aerospike namespaces, in the order of the arguments. */
  public List<String> pathsOf(List<String> namespaces) {
    return places.stream()
        .map(place -> place.split("=", 2))
        .filter(place -> place.length == 2 && namespaces.contains(place[0]))
        .map(place -> place[1])
        .toList();
  }
}
