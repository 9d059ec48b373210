package io.acko.adapters.simulation.aerospike.server;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Maps a server's paths to volumes. A recreated volume has a new name.
 *
 * @param volumes volume names by mount path
 * @param otherwise the volume for all other paths
 */
public record VolumeMounts(SortedMap<String, String> volumes, String otherwise) {

  /** Maps all paths to one volume. */
  public static VolumeMounts all(String volume) {
    return new VolumeMounts(new TreeMap<>(), volume);
  }

  /** Returns the volume with the longest matching mount path. */
  public String volume(String path) {
    String volume = otherwise;
    for (var mount : volumes.entrySet()) { // Longer paths sort after their prefixes.
      boolean above = path.equals(mount.getKey()) || path.startsWith(directory(mount.getKey()));
      volume = above ? mount.getValue() : volume;
    }
    return volume;
  }

  private static String directory(String path) {
    return path.endsWith("/") ? path : path + "/";
  }
}
