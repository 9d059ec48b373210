package io.acko.adapters.kubernetes.read;

import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.UncachedReader;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.KubernetesNodeAddresses;
import io.acko.domain.observation.ObservedPod;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads the addresses of Kubernetes nodes, for pods that still wait for the address to advertise to
 * clients. Each Node is read by name, without a list or a watch.
 */
public final class NodeAddressReader {
  private final UncachedReader reader;

  public NodeAddressReader(UncachedReader reader) {
    this.reader = reader;
  }

  /** Returns the Kubernetes node addresses for each waiting pod, by pod name. */
  public SortedMap<String, Reading<KubernetesNodeAddresses>> nodeAddresses(List<ObservedPod> pods) {
    TreeMap<String, Reading<KubernetesNodeAddresses>> hosts = new TreeMap<>();
    for (ObservedPod pod : pods) {
      if (pod.awaitsAddresses()) {
        hosts.put(
            pod.name(),
            pod.nodeName()
                .map(this::host)
                .orElseGet(() -> new Reading.Unknown<>("it is not scheduled yet")));
      }
    }
    return hosts;
  }

  private Reading<KubernetesNodeAddresses> host(String name) {
    return switch (reader.object(ApiPath.clusterScoped("v1", "nodes", name), "Nodes")) {
      case ReadResult.Found(JsonObject node) ->
          new Reading.Known<>(KubernetesNodeAddresses.read(node));
      case ReadResult.NotFound<JsonObject> _ ->
          new Reading.Unknown<>("Kubernetes node " + name + " does not exist");
      case ReadResult.Unknown<JsonObject>(String why) ->
          new Reading.Unknown<>("Kubernetes node " + name + ": " + why);
    };
  }
}
