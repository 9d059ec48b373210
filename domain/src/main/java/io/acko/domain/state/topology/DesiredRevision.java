package io.acko.domain.state.topology;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.status.RestartReason;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The image, configuration and pod spec that a StatefulSet would give a new pod. A pod that differs
 * from this revision is outdated.
 *
 * <p>A change of {@code spec.image} is detected through the pod spec hash. Comparing image names is
 * not enough, because a mutating webhook may rewrite them in the StatefulSet, in the pod or in both
 * (ADR 0067).
 *
 * @param templateHash see {@link ObjectNames#TEMPLATE_HASH}; empty if it is not known
 * @param revision the StatefulSet's {@code updateRevision}
 * @param adopted after a takeover, the pod spec hash of the Go operator and the equivalent hash of
 *     this operator
 * @param blockedNodes the Kubernetes nodes of {@code spec.k8sNodeBlockList}, separated by commas;
 *     empty if there is none
 */
public record DesiredRevision(
    String image,
    String configHash,
    String podSpecHash,
    String templateHash,
    Optional<String> revision,
    Optional<PodSpecHashAlias> adopted,
    String blockedNodes) {

  /** A version such as 8.1.2.0 in the tag of an image. */
  private static final Pattern VERSION =
      Pattern.compile("[^@]*:[^@/]*?(\\d+(?:\\.\\d+){3})[^@/]*(?:@.*)?");

  public static DesiredRevision of(ObservedObject object) {
    JsonObject set = object.body();
    JsonObject template = set.map("spec").map("template");
    String image =
        template.map("spec").list("containers").maps().stream()
            .filter(one -> one.text("name").equals(Optional.of(ObjectNames.SERVER_CONTAINER)))
            .flatMap(one -> one.text("image").stream())
            .findFirst()
            .orElse("");
    return new DesiredRevision(
        image,
        annotation(set, ObjectNames.CONFIG_HASH).orElse(""),
        annotation(set, ObjectNames.POD_SPEC_HASH).orElse(""),
        annotation(set, ObjectNames.TEMPLATE_HASH).orElse(""),
        set.text("status", "updateRevision"),
        PodSpecHashAlias.on(set),
        annotation(set, ObjectNames.BLOCKED_NODES).orElse(""));
  }

  /** Returns the revision that the spec will give the existing StatefulSet of a rack. */
  public static DesiredRevision of(ClusterResource resource, Rack rack, ObservedObject set) {
    ClusterSpec spec = resource.spec();
    return new DesiredRevision(
        spec.image(),
        ServerConfig.of(spec, rack).hash(resource.names()),
        PodSpecHash.digest(spec, rack),
        "",
        Optional.empty(),
        PodSpecHashAlias.of(resource, rack, set),
        String.join(",", spec.blockedNodes()));
  }

  /**
   * Returns whether both revisions have the same pod spec. Their server configurations may differ.
   */
  public boolean hasPodSpecOf(DesiredRevision other) {
    return podSpecHash.equals(other.podSpecHash)
        || (isOfSameInputs(other.podSpecHash) && !differInVersion(image, other.image));
  }

  /** Returns whether the pod has the pod spec hash of this revision. */
  public boolean hasPodSpecOf(ObservedPod pod) {
    return isOfSameInputs(pod.revision().podSpecHash());
  }

  /** Returns whether the StatefulSet created the pod from its current pod template. */
  public boolean isTemplateOf(ObservedPod pod) {
    return revision.isPresent() && revision.equals(pod.revision().name());
  }

  /**
   * Returns the {@code spec.image} that the pod was created for. If the pod matches neither the
   * current nor the applied spec, returns the pod's own image.
   */
  public String requestedImage(ClusterResource resource, ObservedPod pod) {
    return resource
        .desiredAndAppliedSpecs()
        .filter(
            spec ->
                spec.rack(pod.rack())
                    .map(rack -> PodSpecHash.digest(spec, rack))
                    .filter(hash -> isSameHash(pod.revision().podSpecHash(), hash))
                    .isPresent())
        .map(ClusterSpec::image)
        .filter(requested -> !runsOtherVersion(pod, requested))
        .findFirst()
        .orElse(pod.revision().image());
  }

  /**
   * Returns whether the pod is not from the current pod template, and its image has another server
   * version than {@code desired}. This detects a pod that was created while the StatefulSet had a
   * manually changed image, which the pod spec hash does not show.
   */
  private boolean runsOtherVersion(ObservedPod pod, String desired) {
    return !isTemplateOf(pod) && differInVersion(pod.revision().image(), desired);
  }

  /** Returns whether the tags of this image and of the other one name different server versions. */
  public boolean hasOtherVersionThan(String other) {
    return differInVersion(image, other);
  }

  private static boolean differInVersion(String image, String other) {
    if (image.equals(other)) {
      return false;
    }
    Matcher first = VERSION.matcher(image);
    Matcher second = VERSION.matcher(other);
    return first.matches() && second.matches() && !first.group(1).equals(second.group(1));
  }

  /** Returns an annotation of a StatefulSet's pod template. */
  public static Optional<String> annotation(JsonObject set, String name) {
    return set.map("spec")
        .map("template")
        .text("metadata", "annotations", name)
        .filter(text -> !text.isEmpty());
  }

  DesiredRevision withConfigHash(String other) {
    return new DesiredRevision(
        image, other, podSpecHash, templateHash, revision, adopted, blockedNodes);
  }

  DesiredRevision withImage(String other) {
    return new DesiredRevision(
        other, configHash, podSpecHash, templateHash, revision, adopted, blockedNodes);
  }

  /** Returns why the pod is outdated; empty if it is up to date. */
  public Optional<RestartReason> restartReason(ObservedPod pod) {
    if (hasPodSpecOf(pod) ? runsOtherVersion(pod, image) : !pod.revision().image().equals(image)) {
      return Optional.of(RestartReason.IMAGE_CHANGED);
    }
    if (!pod.revision().configHash().equals(configHash)) {
      return Optional.of(RestartReason.CONFIG_CHANGED);
    }
    return hasPodSpecOf(pod)
            && pod.size().note().isEmpty()
            && !waitsWithOtherBlockList(pod)
            && !waitsForOtherAgentImage(pod)
        ? Optional.empty()
        : Optional.of(RestartReason.POD_SPEC_CHANGED);
  }

  /**
   * Returns whether an unscheduled pod has an outdated list of blocked Kubernetes nodes. The pod
   * spec hash omits that list, because it affects a pod only until the pod is scheduled.
   */
  private boolean waitsWithOtherBlockList(ObservedPod pod) {
    return pod.nodeName().isEmpty() && !blockedNodes.equals(pod.revision().blockedNodes());
  }

  /** The pod spec hash omits the agent's image, which matters only to a pod that cannot pull it. */
  private boolean waitsForOtherAgentImage(ObservedPod pod) {
    return pod.lacksAgentImage() && revision.isPresent() && !isTemplateOf(pod);
  }

  /**
   * Returns whether the pod is up to date but has the pod template of an older operator version. An
   * edit of the list of blocked Kubernetes nodes also changes the template, without an operator
   * upgrade. The result is therefore false if that list differs.
   */
  public boolean hasNewerTemplateThan(ObservedPod pod) {
    return restartReason(pod).isEmpty()
        && blockedNodes.equals(pod.revision().blockedNodes())
        && revision.isPresent()
        && !revision.equals(pod.revision().name())
        && !hasSameTemplateHash(pod);
  }

  /**
   * Returns whether the pod has this revision's template hash. A change that is applied without a
   * restart creates a new StatefulSet revision, but keeps the template hash.
   */
  private boolean hasSameTemplateHash(ObservedPod pod) {
    return !templateHash.isEmpty() && templateHash.equals(pod.revision().templateHash());
  }

  private boolean isOfSameInputs(String hash) {
    return isSameHash(hash, podSpecHash);
  }

  /** Returns whether a pod's hash is this one, or the Go operator's hash of the same spec. */
  public boolean isSameHash(String hash, String desired) {
    return hash.equals(desired) || adopted.filter(one -> one.makesEqual(hash, desired)).isPresent();
  }
}
