package io.acko.domain.policy.preflight;

import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.AgentImage;
import io.acko.domain.manifest.DefaultSecurityContext;
import io.acko.domain.manifest.OlderScripts;
import io.acko.domain.manifest.PodTemplate;
import io.acko.domain.manifest.StoredTemplate;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.topology.DesiredRevision;
import io.acko.domain.state.topology.RackTopology;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether a rack keeps a pod template without the agent; see {@link OlderScripts}. It does
 * so until the operator's image has passed its {@link AgentImageTrial}.
 *
 * <p>The operator cannot build such a template, and can change only some of its parts; see {@link
 * StoredTemplate}. Any other edit gets the agent, and its {@link Preflight} tests the image.
 */
public final class KeptTemplate {
  private KeptTemplate() {}

  /** Returns the stored pod template, if the rack keeps it. */
  public static Optional<JsonObject> of(ObservedCluster observed, Rack rack) {
    return observed
        .object(observed.names().statefulSet(rack.id()))
        .filter(set -> awaitsAgent(observed, set))
        .filter(set -> !DesiredRevision.of(set).hasOtherVersionThan(observed.spec().image()))
        .filter(
            set ->
                Preflight.restartsNoPod(observed, rack, set)
                    || hasRun(observed, rack, set)
                    || canFollowEdit(observed, rack, set))
        .flatMap(OlderScripts::templateOf)
        .filter(template -> OlderScripts.canStart(observed, rack, template));
  }

  /** A pod with these containers may run the spec already, as after a rejected dynamic setting. */
  private static boolean hasRun(ObservedCluster observed, Rack rack, ObservedObject set) {
    DesiredRevision stored = DesiredRevision.of(set);
    DesiredRevision next = DesiredRevision.of(observed.resource(), rack, set);
    return next.hasPodSpecOf(stored)
        && observed.pods().stream()
            .filter(pod -> pod.rack() == rack.id())
            .filter(pod -> pod.revision().templateHash().equals(stored.templateHash()))
            .anyMatch(pod -> next.restartReason(pod).isEmpty());
  }

  private static boolean canFollowEdit(ObservedCluster observed, Rack rack, ObservedObject set) {
    ClusterResource resource = observed.resource();
    DesiredRevision stored = DesiredRevision.of(set);
    DefaultSecurityContext security = DefaultSecurityContext.of(observed, rack);
    return Stream.of(observed.status().lastValidSpec(), observed.status().appliedSpec())
        .flatMap(Optional::stream)
        .map(resource::withSpec)
        .flatMap(
            earlier ->
                earlier.spec().rack(rack.id()).stream()
                    .filter(one -> isSame(stored, DesiredRevision.of(earlier, one, set)))
                    .map(one -> template(earlier, one, security)))
        .anyMatch(before -> StoredTemplate.canFollow(before, template(resource, rack, security)));
  }

  private static boolean isSame(DesiredRevision stored, DesiredRevision ofSpec) {
    return ofSpec.hasPodSpecOf(stored) && ofSpec.configHash().equals(stored.configHash());
  }

  private static PodTemplate template(
      ClusterResource resource, Rack rack, DefaultSecurityContext security) {
    return new PodTemplate(
        resource.names(), resource.spec(), rack, Optional.empty(), security, AgentImage.UNKNOWN);
  }

  /** Returns whether the rack's next template would have an image that a test pod cannot pull. */
  static boolean wouldLoseWorkingTemplate(ObservedCluster observed, Rack rack) {
    return awaitsAgent(observed)
        && of(observed, rack).isEmpty()
        && observed.preflight().pods().stream().anyMatch(ObservedPod::lacksAgentImage);
  }

  /** Returns whether the StatefulSet has no agent, and no image is known to work for one. */
  static boolean awaitsAgent(ObservedCluster observed, ObservedObject set) {
    return OlderScripts.templateOf(set).isPresent() && AgentImage.of(observed).isEmpty();
  }

  /** Returns whether that is so for any rack. */
  public static boolean awaitsAgent(ObservedCluster observed) {
    return RackTopology.of(observed).statefulSets().stream()
        .anyMatch(set -> awaitsAgent(observed, set.object()));
  }
}
