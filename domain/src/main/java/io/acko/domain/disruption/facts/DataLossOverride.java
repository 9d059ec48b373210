package io.acko.domain.disruption.facts;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ShellWord;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The user's consent to lose data in some Aerospike namespaces (ADR 0077).
 *
 * <p>The operator blocks a change that may lose records. To continue anyway, the user sets {@link
 * #ANNOTATION} to {@code NAMESPACE,NAMESPACE@CHANGE_ID}. The ID is computed from the resource and
 * is different for the next change, so a forgotten annotation has no effect later. There is no
 * wildcard.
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

  /** Reads the override of a stored AerospikeCluster. */
  public static DataLossOverride of(ClusterResource resource) {
    JsonObject spec = resource.spec().document();
    String id = changeId(resource.generation(), spec);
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

  /** Returns the namespaces in a value of the annotation, regardless of its change ID. */
  public static List<String> namespacesIn(String value) {
    return Arrays.stream(value.split(SEPARATOR, -1)[0].split(",", -1))
        .map(String::strip)
        .filter(name -> !name.isEmpty())
        .toList();
  }

  /**
   * Reads the annotation from the JSON of an AerospikeCluster; empty if the annotation is not set.
   */
  public static String valueIn(JsonObject object) {
    return object.text("metadata", "annotations", ANNOTATION).orElse("");
  }

  /** Returns the value of the annotation that covers these namespaces in one change. */
  public static String value(Collection<String> namespaces, String changeId) {
    return String.join(",", namespaces) + SEPARATOR + changeId;
  }

  /** Returns whether the current change may lose data of the namespace. */
  public boolean covers(String namespace) {
    return caches.contains(namespace) || covered().contains(namespace);
  }

  /** Returns the namespaces that the annotation names for the current change. */
  public List<String> covered() {
    return value.strip().endsWith(SEPARATOR + changeId) ? namespacesIn(value) : List.of();
  }

  /** Returns the command that adds these namespaces to the override. */
  private String command(Collection<String> namespaces) {
    Set<String> all = new TreeSet<>(covered());
    all.addAll(namespaces);
    return "kubectl annotate --overwrite -n %s asc %s %s=%s"
        .formatted(
            cluster.namespace(), cluster.name(), ANNOTATION, ShellWord.of(value(all, changeId)));
  }

  /** Returns the message fragment that explains how to accept the loss of these namespaces. */
  public String hint(Collection<String> namespaces) {
    return hintToAccept("the data loss", namespaces);
  }

  /**
   * Like {@link #hint}, for a change that loses no record but makes these namespaces reject writes.
   */
  public String stopWritesHint(Collection<String> namespaces) {
    return hintToAccept("that writes stop", namespaces);
  }

  private String hintToAccept(String outcome, Collection<String> namespaces) {
    String ignored =
        value.isEmpty() || !covered().isEmpty()
            ? ""
            : " (the annotation's current value lacks the ID of this change)";
    return "to accept " + outcome + ignored + ", run: " + command(namespaces);
  }

  /**
   * Returns one message that lists the risks that the user has not accepted; empty if all are
   * accepted.
   *
   * @param risks a description of the possible loss, by namespace
   */
  public List<String> failures(Map<String, String> risks) {
    List<String> names = risks.keySet().stream().filter(name -> !covers(name)).toList();
    return names.isEmpty()
        ? List.of()
        : List.of(
            names.stream().map(risks::get).collect(Collectors.joining("; ", "", "; "))
                + hint(names));
  }
}
