package io.acko.domain.observation;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The keys of the ConfigMap entries that let a pod start without the operator (ADR 0069).
 *
 * <p>A new pod normally gets instructions from the operator, such as the addresses to advertise.
 * But a pod can also be recreated while the operator is stopped. The operator therefore writes what
 * the pod needs into the rack's ConfigMap in advance, and the pod reads the entries as files.
 */
public final class StartupFiles {
  /**
   * The time in which a change of these files reaches a running pod. A kubelet normally needs up to
   * 90 s. A pod whose fill was interrupted waits this long for every other member. Without a limit,
   * two such pods would wait for each other.
   */
  public static final Duration LONGEST_DELAY = Duration.ofMinutes(3);

  /** How long an init container waits for the operator before it uses these files. */
  public static final Duration OPERATOR_TIMEOUT = Duration.ofSeconds(20);

  /**
   * The Kubernetes namespace that the ConfigMap was written for. A pod in another Kubernetes
   * namespace does not start its server; see {@link CopiedRack}.
   */
  public static final String KUBERNETES_NAMESPACE = PersistedKey.KUBERNETES_NAMESPACE.key();

  /** One line per pod: its name and the {@code PLACEHOLDER=value} pairs from its Service. */
  public static final String POD_ADDRESSES = PersistedKey.POD_ADDRESSES.key();

  /**
   * One line per Kubernetes node: its name, its boot ID or {@code -}, and its {@code
   * PLACEHOLDER=value} pairs.
   */
  public static final String NODE_ADDRESSES = PersistedKey.NODE_ADDRESSES.key();

  /** One line per pod whose volumes have been initialized: its name. */
  public static final String INITIALIZED_PODS = PersistedKey.INITIALIZED_PODS.key();

  /**
   * One line per pod that holds records: {@code HOST/PORT} of its heartbeat. A pod that is not
   * listed starts its server only after it has reached {@link #REQUIRED_MEMBERS} of the listed
   * pods.
   *
   * <p>If the ConfigMap has no {@link #REQUIRED_MEMBERS} entry, reaching one listed pod is enough.
   * In that case, the list is present only while pods are being added, or together with {@link
   * #MEMBERS_HAVE_DATA}.
   */
  public static final String MEMBERS = PersistedKey.MEMBERS.key();

  /** How many of the {@link #MEMBERS} must run, so that every stored record has a running copy. */
  public static final String REQUIRED_MEMBERS = PersistedKey.REQUIRED_MEMBERS.key();

  /**
   * One line per file or device that holds the records of each of the {@link #MEMBERS}: its path in
   * the server container. A pod tests the paths that its own configuration uses. If one of them is
   * missing or empty, the pod reports that. If the ConfigMap has {@link #REQUIRED_MEMBERS}, the pod
   * also waits like a pod that is not listed.
   */
  public static final String MEMBERS_HAVE_DATA = PersistedKey.MEMBERS_HAVE_DATA.key();

  /**
   * The {@code min-cluster-size} for each start of a server, also in a restarted container. It
   * replaces the value in {@code aerospike.conf}. A pod that is not among the {@link #MEMBERS} uses
   * at least {@link #REQUIRED_MEMBERS} + 1, because its own server adds to the cluster size without
   * being one of those members. A member that starts without its data adds 1 too, until it has
   * received its records.
   *
   * <p>A server that no minimum keeps from serving alone {@link #looksForPeers looks for its
   * peers}.
   */
  public static final String MIN_CLUSTER_SIZE = PersistedKey.MIN_CLUSTER_SIZE.key();

  /**
   * One line per pod that a starting server counts as stopped, although that pod does not refuse
   * connections: its name. Present only if a server {@link #looksForPeers}.
   */
  public static final String LOST_PODS = PersistedKey.LOST_PODS.key();

  /**
   * Present while a refill is due, which is a restart in which the pod returns with empty storage.
   * A new pod then waits for the operator's command to empty or to keep its storage.
   */
  public static final String REFILL_DUE = PersistedKey.REFILL_DUE.key();

  /**
   * How long a new pod waits for its command while {@link #REFILL_DUE} is present. This is longer
   * than a restart or a failover of the operator.
   */
  public static final Duration REFILL_TIMEOUT = Duration.ofMinutes(5);

  /**
   * One line per Aerospike namespace in which a pod may wait until the other servers have copied
   * its records, and may then start empty.
   */
  public static final String SURPLUS_NAMESPACES = PersistedKey.SURPLUS_NAMESPACES.key();

  /** One line per Aerospike namespace that gets {@code write-commit-level-override all}. */
  public static final String COMMIT_ALL_NAMESPACES = PersistedKey.COMMIT_ALL_NAMESPACES.key();

  /**
   * One line per Aerospike namespace that gets {@code conflict-resolution-policy last-update-time}.
   * A pod that was created while the clocks disagreed lacks that setting in its own file.
   */
  public static final String BY_TIME_NAMESPACES = PersistedKey.BY_TIME_NAMESPACES.key();

  /** One line per pod whose server could miss writes without a sign of it. */
  public static final String UNWATCHED_PODS = PersistedKey.UNWATCHED_PODS.key();

  /** The {@link RestartWitness} of the pod that the operator is restarting. */
  public static final String RESTART_WITNESS = PersistedKey.RESTART_WITNESS.key();

  /**
   * The value of the annotation {@code acko.io/migration-hold}, for a pod that does not have the
   * annotation yet. It sets how long migrations are held (paused) when a pod leaves.
   */
  public static final String MIGRATION_HOLD = PersistedKey.MIGRATION_HOLD_ENTRY.key();

  /** {@code spec.lifecycle.migrationSpeed}, unless it is the default. */
  public static final String MIGRATION_SPEED = PersistedKey.MIGRATION_SPEED_ENTRY.key();

  /** The value of {@link #MIGRATION_HOLD} for a hold without a deadline. */
  public static final String UNLIMITED_HOLD = "unlimited";

  /**
   * One line per pod whose records are in storage that {@code aerospike.conf} no longer uses: its
   * name, {@code keep} or {@code replace}, and the {@link ConfigHash#seal} of its {@link
   * #earlierConfiguration}.
   */
  public static final String EARLIER_CONFIGURATIONS = PersistedKey.EARLIER_CONFIGURATIONS.key();

  private StartupFiles() {}

  /** Returns the key of the earlier configuration with this hash. */
  public static String earlierConfiguration(String hash) {
    return PersistedKey.EARLIER_CONFIGURATION.key() + hash;
  }

  /**
   * Returns an entry that counts pods. The result is empty unless the entry is a single digit from
   * 1 to 9. The pod follows the same rule.
   */
  public static Optional<Integer> number(JsonObject data, String key) {
    return data.text(key).filter(text -> text.matches("[1-9]")).map(Integer::valueOf);
  }

  /**
   * Returns whether a server starts only if it reaches another of its mesh seeds, or finds all of
   * them stopped. It would otherwise serve a cluster of its own beside the real one. That applies
   * without a minimum, and with a calculated minimum of 1, as for two pods with two replicas. A 1
   * in the spec ends the wait.
   */
  public static boolean looksForPeers(JsonObject data) {
    return !data.has(MIN_CLUSTER_SIZE)
        || (data.has(REQUIRED_MEMBERS) && number(data, MIN_CLUSTER_SIZE).equals(Optional.of(1)));
  }

  /** Returns the names of the pods in {@link #MEMBERS}. */
  public static List<String> members(JsonObject data) {
    return data.text(MEMBERS)
        .orElse("")
        .lines()
        .map(address -> address.split("\\.", 2)[0])
        .toList();
  }
}
