package io.acko.domain.policy.preflight;

import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.AgentImage;
import io.acko.domain.manifest.OlderScripts;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.topology.DesiredRevision;
import io.acko.domain.state.topology.RackTopology;
import java.util.Optional;

/**
 * Decides whether a rack keeps a pod template without the agent; see {@link OlderScripts}. It does
 * so until the operator's image has passed its {@link AgentImageTrial}.
 *
 * <p>The operator cannot build such a template. An edit that restarts pods therefore gets the
 * agent, and its {@link Preflight} tests the image.
 */
public final class KeptTemplate {
  private KeptTemplate() {}

  /** Returns the stored pod template, if the rack keeps it. */
  public static Optional<JsonObject> of(ObservedCluster observed, Rack rack) {
    return Optional.ofNullable(observed.objects().get(observed.names().statefulSet(rack.id())))
        .filter(set -> awaitsAgent(observed, set))
        .filter(set -> Preflight.restartsNoPod(observed, rack, set))
        .filter(set -> !DesiredRevision.of(set).hasOtherVersionThan(observed.spec().image()))
        .flatMap(OlderScripts::templateOf)
        .filter(template -> !OlderScripts.lacksScript(observed, rack.id(), template));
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
