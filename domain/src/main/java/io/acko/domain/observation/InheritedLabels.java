package io.acko.domain.observation;

import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.BackupJobSettings;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides which labels of {@code spec.podSpec.metadata} the preflight pod and the pod of a Job get.
 *
 * <p>An admission policy may require these labels on every pod. But a label is left out if it would
 * make Kubernetes treat the pod as a database pod, in one of these ways:
 *
 * <ul>
 *   <li>A Service would route clients to the pod.
 *   <li>A PDB would count the pod as healthy. For the pod of a Job, the PDB could also block all
 *       pod evictions, because a Job has no scale subresource.
 *   <li>An anti-affinity or a spread constraint of the database pods would count the pod.
 * </ul>
 *
 * <p>A preflight pod is a short-lived pod that tests a change before any database pod is restarted.
 */
public final class InheritedLabels {

  private static final List<ObjectKind> SELECTING_KINDS =
      List.of(ObjectKind.SERVICE, ObjectKind.POD_DISRUPTION_BUDGET);

  private InheritedLabels() {}

  /** Extends the query to read the selectors of Services and PDBs, if the spec has pod labels. */
  public static UnwatchedResourceQuery addTo(UnwatchedResourceQuery query, ClusterSpec spec) {
    UnwatchedResourceQuery extended = query;
    if (!spec.pod().metadata().labels().isEmpty()) {
      for (ObjectKind kind : SELECTING_KINDS) {
        extended = extended.withSelectorsOf(kind);
      }
    }
    return extended;
  }

  /** Returns the user's labels for a preflight pod. */
  public static SortedMap<String, String> ofPreflight(ObservedCluster observed) {
    // The running pods still have the anti-affinity of the applied spec.
    List<ClusterSpec> placed =
        Stream.concat(Stream.of(observed.spec()), observed.resource().appliedSpec().stream())
            .toList();
    return of(observed.spec(), placed, observed.unwatched(), observed.names().preflightLabels());
  }

  /** Returns the user's labels for the pod of a Job. */
  public static SortedMap<String, String> ofJob(
      ClusterSpec spec, UnwatchedResources unwatched, BackupJobSettings job) {
    Map<String, String> own = new TreeMap<>(job.metadata().labels());
    own.put(ObjectNames.NAME_LABEL, ObjectNames.JOB_APPLICATION);
    own.put(ObjectNames.MANAGED_BY_LABEL, ObjectNames.MANAGER);
    return of(spec, List.of(spec), unwatched, own);
  }

  /**
   * Returns the user's labels, without those by which a selector would select the pod.
   *
   * @param placed the specs whose anti-affinity and spread constraints must not count the pod
   * @param own the labels that the pod gets in any case
   */
  private static SortedMap<String, String> of(
      ClusterSpec spec,
      List<ClusterSpec> placed,
      UnwatchedResources unwatched,
      Map<String, String> own) {
    SortedMap<String, String> labels = new TreeMap<>(spec.pod().metadata().labelsToPassOn());
    Optional<List<JsonObject>> objects = selectors(unwatched);
    if (objects.isEmpty()) {
      labels.clear(); // An unknown selector could match any label.
    }

    List<JsonObject> selectors = new ArrayList<>(objects.orElse(List.of()));
    placed.stream().flatMap(InheritedLabels::placementSelectors).forEach(selectors::add);
    // Removing a label can make the pod match a selector that requires the absence of that label.
    // So repeat until nothing changes.
    boolean hasChanged = true;
    while (hasChanged) {
      hasChanged = labels.keySet().removeAll(selectedKeys(selectors, labels, own));
    }

    labels.putAll(spec.pod().metadata().meshOptOut().labels());
    return labels;
  }

  /** Returns the selectors of all Services and PDBs; empty if one of the lists is unknown. */
  private static Optional<List<JsonObject>> selectors(UnwatchedResources unwatched) {
    List<JsonObject> all = new ArrayList<>();
    for (ObjectKind kind : SELECTING_KINDS) {
      if (!(unwatched.selectors().get(kind)
          instanceof Reading.Known<List<PodSelector>>(List<PodSelector> found))) {
        return Optional.empty();
      }
      found.forEach(one -> all.add(one.selector()));
    }
    return Optional.of(all);
  }

  private static Stream<JsonObject> placementSelectors(ClusterSpec spec) {
    Stream<JsonObject> antiAffinity =
        spec.racks().stream()
            .map(rack -> rack.podOverrides().affinity().orElse(spec.pod().affinity()))
            .flatMap(
                affinity ->
                    affinity.objects(
                        "podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution"));
    return Stream.concat(antiAffinity, spec.pod().topologySpreadConstraints().maps().stream())
        .map(term -> term.map("labelSelector"));
  }

  /** Returns the keys of the labels by which a selector would select the pod. */
  private static List<String> selectedKeys(
      List<JsonObject> selectors, Map<String, String> inherited, Map<String, String> own) {
    Map<String, String> labels = new TreeMap<>(inherited);
    labels.putAll(own);
    return selectors.stream()
        .filter(selector -> PodSelector.selects(selector, labels))
        .flatMap(
            selector ->
                Stream.concat(
                    selector.map("matchLabels").texts().keySet().stream(),
                    selector
                        .objects("matchExpressions")
                        .filter(one -> one.has("operator", "In") || one.has("operator", "Exists"))
                        .flatMap(one -> one.text("key").stream())))
        .toList();
  }
}
