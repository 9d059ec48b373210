package io.acko.domain.state.storage;

import io.acko.domain.aerospike.conffile.ConfParser;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ConfigHash;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.spec.Storage;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The pods of a rack whose records are in storage that {@code aerospike.conf} no longer uses, for
 * example during the rename of a data file. The rack's ConfigMap keeps a configuration with their
 * earlier storage, so that a drain or a deletion does not make such a pod start empty.
 *
 * @param pods the earlier configuration of each such pod, by pod name
 */
public record EarlierConfigurations(SortedMap<String, Entry> pods) {
  /** Makes a new pod start with its earlier configuration. */
  public static final String KEEP = "keep";

  /** Makes a new pod start with {@code aerospike.conf}, although it then lacks its records. */
  private static final String REPLACE = "replace";

  public EarlierConfigurations {
    pods = ImmutableSortedMap.copyOf(pods);
  }

  /**
   * The configuration that reads the records of one pod.
   *
   * @param hash identifies the file. It matches no spec, so a pod that runs the file is outdated
   * @param file the {@code aerospike.conf} of the spec, with the pod's earlier storage engines
   * @param isKept whether a new pod starts with this file. That is false while the operator
   *     restarts the pod, because its safety checks have then accepted the loss of the storage
   */
  public record Entry(String hash, String file, boolean isKept) {
    public Entry withKept(boolean other) {
      return new Entry(hash, file, other);
    }

    /** Returns the storage that the file describes on these volumes. */
    public Optional<List<NamespaceStorage>> storage(Storage volumes) {
      return ConfParser.parse(file).known().map(conf -> NamespaceStorage.in(conf, volumes));
    }
  }

  /** Reads the entries of a rack's ConfigMap. A damaged entry is left out. */
  public static EarlierConfigurations of(ObservedCluster observed, int rack) {
    SortedMap<String, Entry> pods = new TreeMap<>();
    String list = observed.configMapEntry(rack, StartupFiles.EARLIER_CONFIGURATIONS).orElse("");
    for (String[] words : list.lines().map(line -> line.split(" ", 4)).toList()) {
      if (words.length < 4) {
        continue;
      }
      String hash = words[2];
      boolean isKept = words[1].equals(KEEP);
      observed
          .configMapEntry(rack, StartupFiles.earlierConfiguration(hash))
          .filter(file -> ConfigHash.seal(hash, file).equals(hash + " " + words[3]))
          .ifPresent(file -> pods.put(words[0], new Entry(hash, file, isKept)));
    }
    return new EarlierConfigurations(pods);
  }

  /** Returns the entry of a pod; empty if the present configuration reads its records. */
  public Optional<Entry> of(String pod) {
    return Optional.ofNullable(pods.get(pod));
  }

  /** Returns a copy in which these pods no longer keep their earlier configuration. */
  public EarlierConfigurations replacing(Collection<String> restarted) {
    SortedMap<String, Entry> changed = new TreeMap<>(pods);
    for (String pod : restarted) {
      changed.computeIfPresent(pod, (_, entry) -> entry.withKept(false));
    }
    return new EarlierConfigurations(changed);
  }

  /** Returns the text of each configuration, by its hash. */
  public SortedMap<String, String> files() {
    SortedMap<String, String> files = new TreeMap<>();
    pods.values().forEach(entry -> files.put(entry.hash(), entry.file()));
    return files;
  }

  /** Returns the entries for the data of the ConfigMap. */
  public JsonObject data() {
    Map<String, String> data = new TreeMap<>();
    pods.forEach(
        (pod, entry) -> {
          String action = entry.isKept() ? KEEP : REPLACE;
          String seal = ConfigHash.seal(entry.hash(), entry.file());
          String line = "%s %s %s\n".formatted(pod, action, seal);
          data.merge(StartupFiles.EARLIER_CONFIGURATIONS, line, String::concat);
          data.put(StartupFiles.earlierConfiguration(entry.hash()), entry.file());
        });
    return JsonObject.ofTexts(data);
  }
}
