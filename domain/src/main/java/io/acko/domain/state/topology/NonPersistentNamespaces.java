package io.acko.domain.state.topology;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.validation.ParsedConfigSection;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.Storage;
import io.acko.domain.spec.VolumeSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the namespaces that lose their data when all pods stop: those in memory only, or in files
 * or devices that are not on a PVC.
 */
public final class NonPersistentNamespaces {
  private NonPersistentNamespaces() {}

  public static SortedSet<String> namespaces(ClusterSpec spec, ObjectNames names) {
    TreeSet<String> result = new TreeSet<>();
    for (Rack rack : spec.racks()) {
      stanzas(spec, rack, names)
          .filter(namespace -> !isPersistent(namespace, spec.storageOf(rack)))
          .map(ParsedConfigSection::labelText)
          .forEach(result::add);
    }
    return Collections.unmodifiableSortedSet(result);
  }

  /** Returns the namespaces whose storage location differs between two specs. */
  public static SortedSet<String> moved(ClusterSpec before, ClusterSpec after, ObjectNames names) {
    TreeSet<String> moved = new TreeSet<>();
    for (Rack rack : before.racks()) {
      Map<String, List<String>> then = locations(before, rack, names);
      locations(after, after.rack(rack.id()).orElse(rack), names)
          .forEach(
              (name, now) -> {
                if (!then.getOrDefault(name, now).equals(now)) {
                  moved.add(name);
                }
              });
    }
    return Collections.unmodifiableSortedSet(moved);
  }

  /** Returns the files and devices of each namespace, with their volumes and mounts. */
  private static Map<String, List<String>> locations(
      ClusterSpec spec, Rack rack, ObjectNames names) {
    Map<String, List<String>> locations = new TreeMap<>();
    Storage storage = spec.storageOf(rack);
    stanzas(spec, rack, names)
        .forEach(
            one ->
                locations.put(
                    one.labelText(),
                    places(one).stream().map(place -> location(place, storage)).toList()));
    return locations;
  }

  private static String location(String place, Storage storage) {
    return place
        + storage.volumeContaining(place).map(volume -> volume.name() + volume.aerospike());
  }

  private static Stream<ParsedConfigSection> stanzas(
      ClusterSpec spec, Rack rack, ObjectNames names) {
    return ServerConfig.of(spec, rack).validate(names, spec).stanza().stanzas("namespace").stream();
  }

  private static List<String> places(ParsedConfigSection namespace) {
    return namespace.stanzas("storage-engine").stream()
        .flatMap(engine -> Stream.of("file", "device").map(engine::entries))
        .flatMap(List::stream)
        .flatMap(entry -> entry.tokens().stream())
        .toList();
  }

  private static boolean isPersistent(ParsedConfigSection namespace, Storage storage) {
    List<String> places = places(namespace);
    return !places.isEmpty() && places.stream().allMatch(place -> isInClaim(place, storage));
  }

  private static boolean isInClaim(String place, Storage storage) {
    return storage
        .volumeContaining(place)
        .filter(volume -> volume.source() instanceof VolumeSource.PvcTemplate)
        .isPresent();
  }
}
