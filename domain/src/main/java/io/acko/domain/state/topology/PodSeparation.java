package io.acko.domain.state.topology;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.PodSelector;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides whether the pods of a cluster may share a Kubernetes node. Two pods on one machine can
 * hold all replicas of a record, so a new cluster requires one machine per pod unless its spec says
 * otherwise.
 */
public record PodSeparation(ObjectNames names, ClusterSpec spec) {
  /** The field of an affinity that has the rules which the scheduler must meet. */
  public static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";

  /** The field of an affinity that has the rules which the scheduler may ignore. */
  public static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";

  /** The label of the pods that {@link #term} does not keep away. */
  public static final String SHARING_LABEL = PersistedKey.SHARES_MACHINE.key();

  /** Returns whether the operator adds {@link #term} to the required anti-affinity of a rack. */
  public boolean isRequired(Rack rack) {
    return spec.pod()
        .multiPodPerHost()
        .map(shares -> !shares)
        .orElseGet(() -> names.defaults().requiresOwnMachines() && !allowsSharing(rack));
  }

  /** Returns whether the operator's rule, or one of the user's, keeps the pods of a rack apart. */
  public boolean isGuaranteed(Rack rack) {
    return isRequired(rack) || requiredByUser(rack).anyMatch(term -> selects(term, rack));
  }

  /**
   * Returns whether the pods of a rack have any required anti-affinity, whichever pods it avoids.
   */
  public boolean hasRequiredTerm(Rack rack) {
    return isRequired(rack) || requiredByUser(rack).findAny().isPresent();
  }

  /**
   * Returns whether the spec accepts that pods of a rack share a Kubernetes node. A rule about
   * zones, or about the pods of another application, says nothing about that.
   */
  public boolean allowsSharing(Rack rack) {
    return spec.pod().multiPodPerHost().orElseGet(() -> hasWeakerRule(rack));
  }

  private boolean hasWeakerRule(Rack rack) {
    Optional<JsonObject> own = affinity(rack).optionalMap("podAntiAffinity");
    Stream<JsonObject> preferred =
        own.stream().flatMap(one -> one.objects(PREFERRED)).map(one -> one.map("podAffinityTerm"));
    return own.filter(JsonObject::isEmpty).isPresent()
        || Stream.concat(preferred, spec.pod().topologySpreadConstraints().maps().stream())
            .anyMatch(term -> term.has("topologyKey", Rack.HOSTNAME_LABEL) && selects(term, rack));
  }

  /**
   * Returns whether {@code multiPodPerHost: true} would let a Pending pod of the rack run beside
   * the other pods.
   */
  public boolean canBeLifted(Rack rack) {
    return names.defaults().separatesPods()
        && !sharesMachines()
        && !spec.pod().hostNetwork()
        && requiredByUser(rack).findAny().isEmpty();
  }

  /**
   * Returns the anti-affinity term that gives a pod its own Kubernetes node.
   *
   * <p>The scheduler also applies the terms of running pods to a new pod. If this term selected all
   * pods, allowing pods to share a node would not help a Pending pod until the others had
   * restarted, and their restarts wait for that pod. The term therefore leaves out the pods that
   * have {@link #SHARING_LABEL}.
   */
  public JsonObject term() {
    JsonObject selector = JsonObject.of("matchLabels", JsonObject.ofTexts(names.selector()));
    if (names.defaults().separatesPods()) {
      JsonObject unlabelled =
          JsonObject.build().put("key", SHARING_LABEL).put("operator", "DoesNotExist").build();
      selector = selector.with("matchExpressions", JsonArray.of(unlabelled));
    }
    return JsonObject.of("topologyKey", Rack.HOSTNAME_LABEL).with("labelSelector", selector);
  }

  /** Returns the labels that the operator gives the pods of a rack. */
  public SortedMap<String, String> podLabels(int rack) {
    SortedMap<String, String> labels = names.rackLabels(rack);
    if (names.defaults().separatesPods() && sharesMachines()) {
      labels.put(SHARING_LABEL, "true");
    }
    return labels;
  }

  private boolean sharesMachines() {
    return spec.pod().multiPodPerHost().orElse(names.defaults().singleMachine());
  }

  private Stream<JsonObject> requiredByUser(Rack rack) {
    return affinity(rack).objects("podAntiAffinity", REQUIRED);
  }

  private JsonObject affinity(Rack rack) {
    return rack.podOverrides().affinity().orElse(spec.pod().affinity());
  }

  private boolean selects(JsonObject term, Rack rack) {
    Map<String, String> labels = new TreeMap<>(spec.pod().metadata().labels());
    labels.putAll(names.rackLabels(rack.id()));
    return term.has("labelSelector") && PodSelector.selects(term.map("labelSelector"), labels);
  }
}
