package io.acko.adapters.crd.model.status;

import io.acko.domain.spec.Uid;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Converts the map fields of the status records. */
final class StatusMaps {
  private StatusMaps() {}

  static <A, B> SortedMap<String, B> mapValues(Map<String, A> map, Function<A, B> convert) {
    SortedMap<String, B> converted = new TreeMap<>();
    map.forEach((key, value) -> converted.put(key, convert.apply(value)));
    return converted;
  }

  static SortedMap<String, String> fromUids(Map<String, Uid> uids) {
    return mapValues(uids, Uid::text);
  }

  static SortedMap<String, Uid> toUids(Map<String, String> uids) {
    return mapValues(uids, Uid::new);
  }
}
