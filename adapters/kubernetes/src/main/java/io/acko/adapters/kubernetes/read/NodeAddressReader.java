package io.acko.adapters.kubernetes.read;

import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.SingleRequest;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.KubernetesNodeAddresses;
import io.acko.domain.observation.ObservedPod;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Asks the hosts of pods that wait for an address; no other host is read, none is listed or
 * watched.
 */
public final class NodeAddressReader {
  private final SingleRequest reader;

  public NodeAddressReader(SingleRequest reader) {
    this.reader = reader;
  }

  /** What the hosts of those that wait say, by the names of the pods. */
  public SortedMap<String, Reading<KubernetesNodeAddresses>> hosts(List<ObservedPod> pods) {
    TreeMap<String, Reading<KubernetesNodeAddresses>> hosts = new TreeMap<>();
    for (ObservedPod pod : pods) {
      if (pod.awaitsAddresses()) {
        hosts.put(
            pod.name(),
            pod.nodeName()
                .map(this::host)
                .orElseGet(() -> new Reading.Unknown<>("it has no host yet")));
      }
    }
    return hosts;
  }

  private Reading<KubernetesNodeAddresses> host(String name) {
    return switch (reader.object(ApiPath.ofNoNamespace("v1", "nodes", name), "Nodes")) {
      case ReadResult.Found(JsonObject node) ->
          new Reading.Known<>(KubernetesNodeAddresses.read(node));
      case ReadResult.NotFound<JsonObject> _ -> new Reading.Unknown<>("host " + name + " is gone");
      case ReadResult.Unknown<JsonObject>(String why) ->
          new Reading.Unknown<>("host " + name + ": " + why);
    };
  }
}
