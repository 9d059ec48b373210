package io.acko.domain.disruption;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.topology.DesiredRevision;
import io.acko.domain.state.topology.PodSpecHash;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import java.util.List;
import java.util.Optional;

/**
 * The first pod of a roll, which the user wants to see before the others follow.
 *
 * <p>The word that lets them follow names what the pods are to be: it is good for this roll only,
 * needs no memory, and a wish that is taken back needs none, since nobody is held who goes back to
 * what was there before.
 */
public final class CanaryRollout {
  /** The annotation by which a roll is released; its value is the {@linkplain #target target}. */
  public static final String RELEASE = "acko.io/approve-canary";

  private CanaryRollout() {}

  /** What a roll leads to, whatever recipe the pods are made by. */
  public static String target(RackTopology formation) {
    StringBuilder wish = new StringBuilder();
    for (RackStatefulSet set : formation.sets()) {
      DesiredRevision wanted = DesiredRevision.of(set.object());
      wish.append(set.id()).append(' ').append(wanted.image()).append(' ');
      wish.append(wanted.configHash()).append(' ').append(wanted.podSpecHash()).append('\n');
    }
    return JsonDigest.of(wish.toString());
  }

  static List<String> held(SafetyContext scene) {
    ClusterResource resource = scene.observed().resource();
    boolean rolls = scene.subjects().stream().anyMatch(pod -> !scene.revisions().isCurrent(pod));
    String target = target(scene.formation());
    boolean released = target.equals(resource.annotations().get(RELEASE));
    return rolls && !released && resource.lifecycle().hasCanary()
        ? first(scene).map(pod -> told(pod, resource.key(), target)).stream().toList()
        : List.of();
  }

  private static String told(String pod, ClusterKey cluster, String target) {
    return pod
        + " runs what is wanted now, and spec.lifecycle.canary holds the others: once it is as it"
        + " should be, run kubectl annotate --overwrite -n "
        + cluster.namespace()
        + " asc "
        + cluster.name()
        + " "
        + RELEASE
        + "="
        + target;
  }

  /** A pod that serves as it is wanted, where something else was wanted before. */
  private static Optional<String> first(SafetyContext scene) {
    Optional<ClusterSpec> before =
        scene.observed().resource().status().appliedSpec().map(ClusterSpec::read);
    return scene.formation().sets().stream()
        .filter(set -> before.filter(spec -> isTheSame(spec, set)).isEmpty())
        .flatMap(set -> set.pods().reversed().stream())
        .flatMap(name -> scene.pod(name).stream())
        .filter(pod -> pod.isServerReady() && scene.revisions().isCurrent(pod.name()))
        .map(ObservedPod::name)
        .findFirst();
  }

  private static boolean isTheSame(ClusterSpec before, RackStatefulSet set) {
    DesiredRevision wanted = DesiredRevision.of(set.object());
    Optional<Rack> rack = before.rack(set.id());
    return before.image().equals(wanted.image())
        && rack.filter(
                one ->
                    ServerConfig.of(before, one).hash().equals(wanted.configHash())
                        && PodSpecHash.digest(before, one).equals(wanted.podSpecHash()))
            .isPresent();
  }
}
