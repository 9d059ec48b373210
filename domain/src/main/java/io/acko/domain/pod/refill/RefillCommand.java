package io.acko.domain.pod.refill;

import io.acko.domain.observation.ObservedRefill;
import io.acko.domain.pod.erasure.ErasureRule;
import java.util.List;
import java.util.Optional;

/** What the operator has written into a pod's annotation {@code acko.io/refill-command}. */
public sealed interface RefillCommand {
  /** The file in which the init container sees the annotation. */
  String FILE = "/refill-command/command";

  /** The operator has not decided yet. */
  record Absent() implements RefillCommand {}

  /** The command {@code keep}, or any text that is no complete authorization. */
  record Refusal() implements RefillCommand {}

  /**
   * The permission to empty the storage, for as long as the other Aerospike nodes confirm it.
   *
   * @param clusterKey the key of the cluster of the other nodes that the operator has observed
   * @param ignoreMigrations {@code true} or {@code false}, as {@code cluster-stable} expects it
   * @param namespaces the Aerospike namespaces to empty
   * @param peers the other nodes, each as {@code HOST:PORT}
   * @param leftKey the key of the cluster that the pod's last server has left. The other nodes hold
   *     only the records of that cluster. The repair of a broken pod has no such key, because the
   *     pod's header may be damaged.
   */
  record Authorization(
      String clusterKey,
      String ignoreMigrations,
      List<String> namespaces,
      List<String> peers,
      Optional<String> leftKey)
      implements RefillCommand {
    public Authorization {
      namespaces = List.copyOf(namespaces);
      peers = List.copyOf(peers);
    }

    /** Returns which records the other nodes hold. */
    public ErasureRule.Origin origin() {
      return leftKey
          .<ErasureRule.Origin>map(ErasureRule.Origin.Cluster::new)
          .orElseGet(ErasureRule.Origin.Repair::new);
    }

    /** Returns the info command that a peer answers with its cluster key if it is stable. */
    public String stabilityQuery() {
      return "cluster-stable:size=" + peers.size() + ";ignore-migrations=" + ignoreMigrations;
    }
  }

  /**
   * Reads the annotation. An authorization is {@code refill CLUSTER_KEY IGNORE_MIGRATIONS
   * NAMESPACES PEER...}, with commas between the namespaces. Its optional second line is the {@link
   * Authorization#leftKey}.
   */
  static RefillCommand parse(String text) {
    String first = text.lines().findFirst().orElse("").strip();
    if (first.isEmpty()) {
      return new Absent();
    }
    List<String> words = List.of(first.split("\\s+", -1));
    if (!words.getFirst().equals(ObservedRefill.REFILL) || words.size() < 5) {
      return new Refusal();
    }
    return new Authorization(
        words.get(1),
        words.get(2),
        List.of(words.get(3).split(",", -1)),
        words.subList(4, words.size()),
        text.lines().skip(1).findFirst().map(String::strip).filter(key -> !key.isEmpty()));
  }
}
