package io.acko.domain.policy.resources;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.manifest.ServiceManifests;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.Step;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.NetworkSettings;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.scaleup.ScaleUpCalculator;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.state.topology.RemovedRacks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A Service for each pod that is to be or still is.
 *
 * <p>It is there before its pod, so that an address that depends on it is known when the server
 * starts, and goes when its pod has left for good.
 */
final class PodServices {
  private PodServices() {}

  static List<Step> of(ReconcileContext situation) {
    Optional<NetworkSettings.PodService> wish = situation.spec().networking().podService();
    SortedMap<String, Integer> ports =
        wish.isPresent() ? ports(situation) : new TreeMap<>(Map.of());
    List<Step> steps = new ArrayList<>();
    wish.ifPresent(
        how ->
            ports.forEach(
                (pod, port) ->
                    steps.addAll(
                        ClientServices.keep(
                            situation,
                            ServiceManifests.forPod(situation.resource(), how, pod, port)))));
    situation.observed().objects().values().stream()
        .filter(object -> object.ref().kind() == ObjectKind.SERVICE)
        .filter(object -> object.owner().equals(Optional.of(situation.resource().uid())))
        .filter(object -> podOf(object).filter(pod -> !ports.containsKey(pod)).isPresent())
        .forEach(
            object ->
                steps.addAll(
                    ClientServices.remove(
                        object,
                        wish.isPresent()
                            ? "its pod has left for good"
                            : "spec.podService is not there any more")));
    return steps;
  }

  /** By its mark, since a name that ends like one says nothing. */
  private static Optional<String> podOf(ObservedObject service) {
    return service.body().text("metadata", "labels", ObjectNames.POD_SERVICE_LABEL);
  }

  /** The port for clients of each pod. */
  private static SortedMap<String, Integer> ports(ReconcileContext situation) {
    ClusterSpec spec = situation.spec();
    TreeMap<Integer, Integer> byRack = new TreeMap<>();
    List<Rack> racks = new ArrayList<>(spec.racks());
    racks.addAll(RemovedRacks.of(situation.observed()));
    racks.forEach(rack -> byRack.put(rack.id(), ServerConfig.of(spec, rack).servicePort()));
    TreeMap<String, Integer> ports = new TreeMap<>();
    for (ObservedPod pod : situation.observed().pods()) {
      ports.put(pod.name(), byRack.getOrDefault(pod.rack(), pod.network().servicePort()));
    }
    for (RackStatefulSet set : RackTopology.of(situation.observed()).sets()) {
      Optional<Integer> port = Optional.ofNullable(byRack.get(set.id()));
      set.heldPods().forEach(pod -> port.ifPresent(known -> ports.put(pod, known)));
    }
    List<Integer> replicas = ScaleUpCalculator.replicas(situation.observed());
    for (int i = 0; i < spec.racks().size(); i++) {
      int rack = spec.racks().get(i).id();
      for (int ordinal = 0; ordinal < replicas.get(i); ordinal++) {
        ports.put(situation.names().pod(rack, ordinal), byRack.getOrDefault(rack, 0));
      }
    }
    return ports;
  }
}
