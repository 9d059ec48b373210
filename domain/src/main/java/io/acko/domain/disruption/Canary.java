package io.acko.domain.disruption;

import io.acko.domain.cluster.ClusterKey;
import io.acko.domain.cluster.ClusterSpec;
import io.acko.domain.cluster.Rack;
import io.acko.domain.document.Digest;
import io.acko.domain.formation.Formation;
import io.acko.domain.formation.RackSet;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.revision.PodInputs;
import io.acko.domain.revision.WantedRevision;
import io.acko.domain.server.ServerConfig;
import java.util.List;
import java.util.Optional;

/**
 * The first pod of a roll, which the user wants to see before the others follow.
 *
 * <p>The word that lets them follow names what the pods are to be: it is good for this roll only,
 * needs no memory, and a wish that is taken back needs none, since nobody is held who goes back to
 * what was there before.
 */
public final class Canary {
  /** The annotation by which a roll is released; its value is the {@linkplain #target target}. */
  public static final String RELEASE = "acko.io/release";

  private Canary() {}

  /** What a roll leads to, whatever recipe the pods are made by. */
  public static String target(Formation formation) {
    StringBuilder wish = new StringBuilder();
    for (RackSet set : formation.sets()) {
      WantedRevision wanted = WantedRevision.of(set.object());
      wish.append(set.id()).append(' ').append(wanted.image()).append(' ');
      wish.append(wanted.configHash()).append(' ').append(wanted.podSpecHash()).append('\n');
    }
    return Digest.of(wish.toString());
  }

  static List<String> held(Scene scene) {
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
  private static Optional<String> first(Scene scene) {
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

  private static boolean isTheSame(ClusterSpec before, RackSet set) {
    WantedRevision wanted = WantedRevision.of(set.object());
    Optional<Rack> rack = before.rack(set.id());
    return before.image().equals(wanted.image())
        && rack.filter(
                one ->
                    ServerConfig.of(before, one).hash().equals(wanted.configHash())
                        && PodInputs.digest(before, one).equals(wanted.podSpecHash()))
            .isPresent();
  }
}
