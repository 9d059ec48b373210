package io.acko.adapters.simulation.aerospike.server;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What pods can read on all volumes: their text files, and the images of the servers' storage. */
public final class VolumeFiles {
  private final NavigableMap<String, String> texts = new TreeMap<>();
  private final NavigableMap<String, StorageImage> images = new TreeMap<>();

  /** Returns a name for the file that a path leads to. It is the same in every pod. */
  public static String id(VolumeMounts mounts, String path) {
    return id(mounts.volume(path), path);
  }

  static String id(String volume, String path) {
    return volume + "/:" + path;
  }

  public static String volumeOf(String id) {
    return id.substring(0, id.indexOf("/:"));
  }

  public static String pathOf(String id) {
    return id.substring(id.indexOf("/:") + 2);
  }

  /** Returns the IDs of the texts and images on a volume. */
  Stream<String> idsOn(String volume) {
    return Stream.of(texts, images)
        .flatMap(files -> files.subMap(volume + "/", volume + "0").keySet().stream());
  }

  /** Removes a text or an image, and returns whether it was an image. */
  boolean remove(String id) {
    texts.remove(id);
    return images.remove(id) != null;
  }

  /** Returns the text files by {@link #id}. The map can be changed. */
  public Map<String, String> texts() {
    return texts;
  }

  public Optional<StorageImage> image(String id) {
    return Optional.ofNullable(images.get(id));
  }

  /** Returns an image, and creates it with the size 0 if it is missing. */
  public StorageImage createImage(String id) {
    return images.computeIfAbsent(id, _ -> new StorageImage());
  }

  /** Removes everything on a volume, also below the paths that are mounted from it. */
  void wipe(String volume) {
    // '0' follows '/'.
    texts.subMap(volume + "/", volume + "0").clear();
    images.subMap(volume + "/", volume + "0").clear();
  }
}
