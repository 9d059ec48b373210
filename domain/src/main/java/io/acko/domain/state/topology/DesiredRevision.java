package io.acko.domain.state.topology;

import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.RestartReason;
import java.util.Optional;

/**
 * What a StatefulSet would make a pod of.
 *
 * @param revision the name that its controller gives the whole template
 * @param adopted a hash of another recipe that counts as this one's
 * @param keepsOff which nodes it would keep off; empty if none
 */
public record DesiredRevision(
    String image,
    String configHash,
    String podSpecHash,
    Optional<String> revision,
    Optional<LegacyHashAlias> adopted,
    String keepsOff) {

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
        set.text("status", "updateRevision"),
        LegacyHashAlias.on(set),
        annotation(set, ObjectNames.KEEPS_OFF).orElse(""));
  }

  static Optional<String> annotation(JsonObject set, String name) {
    return set.map("spec")
        .map("template")
        .text("metadata", "annotations", name)
        .filter(text -> !text.isEmpty());
  }

  DesiredRevision withConfigHash(String other) {
    return new DesiredRevision(image, other, podSpecHash, revision, adopted, keepsOff);
  }

  /** Why a pod is not what the user wants any more, if it is not. */
  public Optional<RestartReason> supersedes(ObservedPod pod) {
    if (!pod.revision().image().equals(image)) {
      return Optional.of(RestartReason.IMAGE_CHANGED);
    }
    if (!pod.revision().configHash().equals(configHash) || pod.hasLostSettings()) {
      return Optional.of(RestartReason.CONFIG_CHANGED);
    }
    return isOfSameInputs(pod) ? Optional.empty() : Optional.of(RestartReason.POD_SPEC_CHANGED);
  }

  /**
   * Whether a pod is as the user wants it and yet would be made differently today. Of one that
   * keeps off other nodes nobody can tell: that alone is no reason, since it moves by itself.
   */
  public boolean isNewerRecipeOf(ObservedPod pod) {
    return supersedes(pod).isEmpty()
        && keepsOff.equals(pod.revision().blockedNodes())
        && revision.isPresent()
        && !revision.equals(pod.revision().name());
  }

  private boolean isOfSameInputs(ObservedPod pod) {
    return pod.revision().podSpecHash().equals(podSpecHash)
        || adopted
            .filter(one -> one.makesEqual(pod.revision().podSpecHash(), podSpecHash))
            .isPresent();
  }
}
