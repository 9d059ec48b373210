package io.acko.adapters.kubernetes.read;

import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.OneShot;
import io.acko.domain.document.MapValue;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.observation.HostAddresses;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.Reading;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Asks the hosts of pods that wait for an address; no other host is read, none is listed or
 * watched.
 */
public final class WaitingPods {
  private final OneShot reader;

  public WaitingPods(OneShot reader) {
    this.reader = reader;
  }

  /** What the hosts of those that wait say, by the names of the pods. */
  public SortedMap<String, Reading<HostAddresses>> hosts(List<ObservedPod> pods) {
    TreeMap<String, Reading<HostAddresses>> hosts = new TreeMap<>();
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

  private Reading<HostAddresses> host(String name) {
    return switch (reader.object(ApiPath.ofNoNamespace("v1", "nodes", name), "Nodes")) {
      case ReadResult.Found(MapValue node) -> new Reading.Known<>(HostAddresses.read(node));
      case ReadResult.NotFound<MapValue> _ -> new Reading.Unknown<>("host " + name + " is gone");
      case ReadResult.Unknown<MapValue>(String why) ->
          new Reading.Unknown<>("host " + name + ": " + why);
    };
  }
}
