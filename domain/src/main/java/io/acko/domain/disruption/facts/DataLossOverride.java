package io.acko.domain.disruption.facts;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.capacity.Limit;
import io.acko.domain.capacity.Usage;
import io.acko.domain.failure.LastResort;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ShellWord;
import io.acko.domain.spec.SpecFunction;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The user's consent to lose data in some Aerospike namespaces (ADR 0077).
 *
 * <p>The operator blocks a change that may lose records. To continue anyway, the user sets {@link
 * #ANNOTATION} to {@code ENTRY,ENTRY@CHANGE_ID}. Each entry names an Aerospike namespace and one
 * {@link Loss}, so the consent does not extend to a risk that no message has described. The ID is
 * computed from the resource and is different for the next change, so a forgotten annotation has no
 * effect later. There is no wildcard.
 *
 * @param value the annotation; empty if it is not set
 * @param changeId the ID of the current change
 * @param caches {@code spec.lifecycle.cacheNamespaces}, the namespaces that may lose data in every
 *     change
 */
public record DataLossOverride(
    ClusterKey cluster, String value, String changeId, List<String> caches) {
  /** The annotation that lists the namespaces and the ID of the change. */
  public static final String ANNOTATION = PersistedKey.ALLOW_DATA_LOSS.key();

  private static final String SEPARATOR = "@";
  private static final String DATA_LOSS = "the data loss";

  private static final SpecFunction<Long, String> CHANGE_ID =
      new SpecFunction<>((spec, generation) -> changeId(generation, spec.document()));

  /**
   * What a user can accept for an Aerospike namespace.
   *
   * @param suffixes what follows the name of the namespace in the entries that accept this loss
   * @param cost what the user is told about this loss
   */
  public record Loss(List<String> suffixes, String cost) {
    /**
     * The records that the change itself discards. It removes the namespace, for example, or stops
     * the only replica of a namespace in memory. This includes {@link #UPDATES}.
     */
    public static final Loss RECORDS =
        new Loss(
            List.of(""),
            "the records that the change discards are lost, and so are updates that clients make while the only replica is down");

    /** The updates that clients make while the only replica of a record is down. */
    public static final Loss UPDATES =
        named(
            "updates",
            "updates can be lost while the only replica is down, unless you stop the writers first");

    /** The records that the servers evict because they have too little room. */
    public static final Loss EVICTED_RECORDS =
        named("evictions", "records are evicted before they expire");

    /** The writes that only one node has, because the other replica has missed them. */
    public static final Loss UNREPLICATED_WRITES =
        named("unreplicated", "the writes that only one pod has can be lost");

    /** The records that a crash would lose during a refill without a spare node. */
    public static final Loss CRASH_DURING_REFILL =
        named("refill", "a crash during the refill can lose records");

    /** The servers reject writes because they are full. No stored record is lost. */
    public static final Loss STOPPED_WRITES = named("stop-writes", "the servers can reject writes");

    /** A restarted pod keeps its storage, and so undoes deletes. No stored record is lost. */
    public static final Loss DELETES = named("deletes", LastResort.DELETES_RETURN);

    private static final List<Loss> WITHOUT_PODS =
        List.of(
            RECORDS,
            UPDATES,
            EVICTED_RECORDS,
            UNREPLICATED_WRITES,
            CRASH_DURING_REFILL,
            STOPPED_WRITES,
            DELETES);

    public Loss {
      suffixes = List.copyOf(suffixes);
    }

    /** Returns the loss of the records whose only copies are on these pods. */
    public static Loss onlyOn(Collection<String> pods) {
      return new Loss(
          pods.stream().map(pod -> ":" + pod).toList(),
          "the records that are only on " + String.join(", ", pods) + " can be lost");
    }

    private static Loss named(String name, String cost) {
      return new Loss(List.of(":" + name), cost);
    }

    /** Returns the entries of the annotation that accept this loss in the namespace. */
    public List<String> entries(String namespace) {
      return suffixes.stream().map(namespace::concat).toList();
    }
  }

  /** Reads the override of a stored AerospikeCluster. */
  public static DataLossOverride of(ClusterResource resource) {
    JsonObject spec = resource.spec().document();
    String id = CHANGE_ID.apply(resource.spec(), resource.generation());
    // During a repair or a revert, the spec equals the applied spec, and a later repair would get
    // the same ID. The ID therefore includes the time of the last readiness change, so that the
    // consent expires when the cluster is Ready.
    if (resource.status().appliedSpec().equals(Optional.of(spec))) {
      id =
          JsonDigest.of(
              id
                  + resource
                      .status()
                      .milestones()
                      .readinessChange()
                      .map(time -> " " + time)
                      .orElse(""));
    }
    return new DataLossOverride(
        resource.key(),
        resource.annotations().getOrDefault(ANNOTATION, ""),
        id,
        resource.lifecycle().cacheNamespaces());
  }

  /**
   * Returns the ID of a change that is not applied yet. It includes the generation, so that
   * repeating an edit gives a new ID. It includes the spec, because a template resync or a
   * recreated resource can have another spec under the same generation.
   */
  public static String changeId(long generation, JsonObject effectiveSpec) {
    return JsonDigest.of(generation + " " + JsonPrinter.print(effectiveSpec));
  }

  /** Returns the entries in a value of the annotation, regardless of its change ID. */
  public static List<String> entriesIn(String value) {
    return Arrays.stream(value.split(SEPARATOR, -1)[0].split(",", -1))
        .map(String::strip)
        .filter(entry -> !entry.isEmpty())
        .toList();
  }

  /**
   * Returns whether a preview assumes consent to these entries. The change has no ID yet, so the
   * manifest can only list what the user intends to accept. A namespace alone stands for all its
   * losses.
   */
  public static boolean intends(Collection<String> listed, List<String> entries) {
    return entries.stream()
        .allMatch(entry -> listed.contains(entry) || listed.contains(entry.split(":", -1)[0]));
  }

  /**
   * Reads the annotation from the JSON of an AerospikeCluster; empty if the annotation is not set.
   */
  public static String valueIn(JsonObject object) {
    return object.text("metadata", "annotations", ANNOTATION).orElse("");
  }

  /** Returns the value of the annotation that has these entries for one change. */
  public static String value(Collection<String> entries, String changeId) {
    return String.join(",", entries) + SEPARATOR + changeId;
  }

  /**
   * Returns whether the user accepts this loss in the namespace for the current change. A cache may
   * lose any records, but must still accept writes. A user who gives up the records of a namespace
   * also gives up their updates.
   */
  public boolean covers(String namespace, Loss loss) {
    List<String> needed = loss.entries(namespace);
    return (caches.contains(namespace) && !loss.equals(Loss.STOPPED_WRITES))
        || (!needed.isEmpty() && entries().containsAll(needed))
        || (loss.equals(Loss.UPDATES) && covers(namespace, Loss.RECORDS));
  }

  /** Returns whether the user accepts that the servers evict records of the namespace. */
  public boolean coversEvictions(String namespace) {
    return covers(namespace, Loss.EVICTED_RECORDS);
  }

  /** Returns whether the user accepts what happens when a namespace reaches this limit. */
  public boolean covers(Usage limit) {
    return lossAt(limit).filter(loss -> covers(limit.namespace(), loss)).isPresent();
  }

  /**
   * Returns the loss at this limit; empty if the user cannot accept it. At the memory limit of a
   * pod, the server does not merely reject writes: the kernel kills it.
   */
  private static Optional<Loss> lossAt(Usage limit) {
    if (limit.limit() == Limit.POD_MEMORY) {
      return Optional.empty();
    }
    return Optional.of(limit.evicts() ? Loss.EVICTED_RECORDS : Loss.STOPPED_WRITES);
  }

  private List<String> entries() {
    return value.strip().endsWith(SEPARATOR + changeId) ? entriesIn(value) : List.of();
  }

  /** Returns the message fragment that explains how to accept this loss in these namespaces. */
  public String hint(Collection<String> namespaces, Loss loss) {
    return "to accept %s%s, run: %s"
        .formatted(outcome(loss), staleValue(), command(namespaces, _ -> loss));
  }

  /** Returns the last resort of accepting this loss in these namespaces. */
  public LastResort offer(Collection<String> namespaces, Loss loss) {
    return offer(outcome(loss), namespaces, _ -> loss);
  }

  /**
   * Returns the offer to accept the loss at the first of these limits. The list is empty if the
   * user cannot accept one of the limits, because the change would still wait after the consent.
   */
  public List<LastResort> offer(List<Usage> limits) {
    if (limits.stream().anyMatch(limit -> lossAt(limit).isEmpty())) {
      return List.of();
    }
    Usage first = limits.getFirst();
    return List.of(offer(List.of(first.namespace()), lossAt(first).orElseThrow()));
  }

  private LastResort offer(
      String outcome, Collection<String> namespaces, Function<String, Loss> loss) {
    return new LastResort(
        "accept " + outcome + staleValue(), command(namespaces, loss), cost(namespaces, loss));
  }

  private static String outcome(Loss loss) {
    if (loss.equals(Loss.DELETES)) {
      return "that deletes are undone";
    }
    return loss.equals(Loss.STOPPED_WRITES) ? "that writes stop" : DATA_LOSS;
  }

  /** Returns a remark if the annotation is set for another change, or else the empty string. */
  private String staleValue() {
    return value.isEmpty() || !entries().isEmpty()
        ? ""
        : " (the annotation's current value lacks the ID of this change)";
  }

  private static String cost(Collection<String> namespaces, Function<String, Loss> loss) {
    return namespaces.stream()
        .map(name -> "in namespace " + name + ", " + loss.apply(name).cost())
        .collect(Collectors.joining("; "));
  }

  /**
   * Returns a command that keeps the entries that the user has already set for this change.
   *
   * <p>A loss that names pods replaces the pods of an earlier consent. Otherwise one consent for
   * pod 1 and another for pod 2 would add up to the loss of both, which no message has described.
   */
  private String command(Collection<String> namespaces, Function<String, Loss> loss) {
    Set<String> all = new TreeSet<>(entries());
    for (String name : namespaces) {
      Loss offered = loss.apply(name);
      if (!Loss.WITHOUT_PODS.contains(offered)) {
        all.removeIf(entry -> namesPod(entry, name));
      }
      all.addAll(offered.entries(name));
    }
    return "kubectl annotate --overwrite -n %s asc %s %s=%s"
        .formatted(
            cluster.namespace(), cluster.name(), ANNOTATION, ShellWord.of(value(all, changeId)));
  }

  private static boolean namesPod(String entry, String namespace) {
    return entry.startsWith(namespace + ":")
        && Loss.WITHOUT_PODS.stream().noneMatch(loss -> loss.entries(namespace).contains(entry));
  }

  /**
   * Returns one obstacle that lists the risks that the user has not accepted; empty if all are
   * accepted.
   *
   * @param risks a description of the possible loss, by namespace
   * @param loss returns what that description asks the user to accept, for a namespace
   */
  public List<Obstacle> failures(Map<String, String> risks, Function<String, Loss> loss) {
    List<String> names =
        risks.keySet().stream().filter(name -> !covers(name, loss.apply(name))).toList();
    return names.isEmpty()
        ? List.of()
        : List.of(
            Obstacle.of(
                names.stream().map(risks::get).distinct().collect(Collectors.joining("; ")),
                offer(DATA_LOSS, names, loss)));
  }
}
