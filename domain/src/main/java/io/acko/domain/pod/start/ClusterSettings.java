package io.acko.domain.pod.start;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.pod.ConfLines;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The two settings that each start takes from the ConfigMap, because they also change while a pod
 * is down. An outdated replication factor would stall the cluster, and {@code min-cluster-size}
 * follows the members.
 *
 * @param factors the replication factor by Aerospike namespace
 * @param minimum this pod's {@code min-cluster-size}; empty if it has none
 * @param isRaised whether the minimum is one higher until the server has been filled
 */
public record ClusterSettings(
    SortedMap<String, String> factors, Optional<Integer> minimum, boolean isRaised) {
  /** What a pod has if it cannot read the ConfigMap. */
  public static final ClusterSettings NONE =
      new ClusterSettings(new TreeMap<>(), Optional.empty(), /* isRaised= */ false);

  private static final String FACTOR = "replication-factor";
  private static final String DEFAULT_FACTOR = "2";

  /**
   * What a pod knows about itself.
   *
   * @param isUnfilled whether its server starts without all of its records
   * @param lastMinimum the text of {@link PersistedKey#LAST_MINIMUM}; "" if it is missing
   */
  public record Pod(String name, boolean isUnfilled, String lastMinimum) {}

  public ClusterSettings {
    factors = Collections.unmodifiableSortedMap(new TreeMap<>(factors));
  }

  public static ClusterSettings of(ConfLines rackConf, MemberEntries entries, Pod pod) {
    SortedMap<String, String> factors = factorsIn(rackConf);
    if (entries.minimum().isEmpty()) {
      // A restarted container can see the ConfigMap of a minute ago, when a new cluster had no
      // minimum.
      Optional<Integer> last = MemberEntries.count(pod.lastMinimum()).filter(size -> size > 1);
      return new ClusterSettings(
          factors, minimumIn(rackConf).or(() -> last), /* isRaised= */ false);
    }
    int normal = entries.minimum().get();
    int own = ownMinimum(normal, entries, pod);
    return new ClusterSettings(
        factors, Optional.of(own), entries.lists(pod.name()) && own > normal);
  }

  private static int ownMinimum(int normal, MemberEntries entries, Pod pod) {
    int required = entries.required().orElse(0);
    if (!entries.lists(pod.name())) {
      // A server that lacks the current records counts itself, so it needs one node more.
      return required == normal ? normal + 1 : normal;
    }
    if (pod.isUnfilled()) {
      // So does a member that has started empty, unless no other member could take its place.
      int members = entries.members().orElseThrow().size();
      return required > 0 && required < members ? normal + 1 : normal;
    }
    // This server has every record, and with only one other node it has given none away.
    return required == 1 && normal == 2 ? 1 : normal;
  }

  private static SortedMap<String, String> factorsIn(ConfLines conf) {
    SortedMap<String, String> factors = new TreeMap<>();
    String namespace = "";
    for (List<String> words : conf.lines()) {
      if (sets(words, "namespace")) {
        namespace = words.get(1);
        factors.put(namespace, DEFAULT_FACTOR);
      } else if (sets(words, FACTOR)) {
        factors.replace(namespace, words.get(1));
      }
    }
    return factors;
  }

  private static Optional<Integer> minimumIn(ConfLines conf) {
    return conf.lines().reversed().stream()
        .filter(words -> sets(words, ServerConfig.MIN_CLUSTER_SIZE))
        .map(words -> words.get(1))
        .filter(value -> value.matches("[0-9]{1,9}"))
        .map(Integer::valueOf)
        .findFirst();
  }

  private static boolean sets(List<String> words, String name) {
    return words.size() > 1 && words.getFirst().equals(name);
  }

  /** Returns the minimum if it is raised. */
  public Optional<Integer> raisedMinimum() {
    return minimum.filter(_ -> isRaised);
  }

  /** Adds these settings to the edits. Without a minimum, the one in the file is removed. */
  ConfEdits addTo(ConfEdits edits) {
    ConfEdits result = edits;
    for (var factor : factors.entrySet()) {
      result = result.with("namespace/" + factor.getKey(), FACTOR, List.of(factor.getValue()));
    }
    return result.with(
        "service", ServerConfig.MIN_CLUSTER_SIZE, minimum.map(String::valueOf).stream().toList());
  }

  /**
   * Returns whether these settings may keep a server out of a cluster that the newer ones let it
   * join. A higher minimum does not count, so that a changing ConfigMap cannot cause a loop of
   * restarts.
   */
  public boolean areOutdatedBy(ClusterSettings newer) {
    return newer.minimum.orElse(1) < minimum.orElse(1)
        || factors.entrySet().stream()
            .anyMatch(
                used ->
                    !newer
                        .factors
                        .getOrDefault(used.getKey(), used.getValue())
                        .equals(used.getValue()));
  }
}
