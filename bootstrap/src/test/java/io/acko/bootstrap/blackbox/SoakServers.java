package io.acko.bootstrap.blackbox;

import static io.acko.bootstrap.blackbox.Waits.await;

import com.aerospike.client.AerospikeException;
import com.aerospike.client.Info;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Queries each server of a soak's cluster at its pod's IP, whether or not the pod is ready. */
final class SoakServers {
  private final ClusterUnderTest cluster;

  SoakServers(ClusterUnderTest cluster) {
    this.cluster = cluster;
  }

  /**
   * Waits until the server of this pod answers, and describes each setting that differs.
   *
   * @param expected values by name, of the section {@code service} or of the Aerospike namespace
   */
  List<String> wrongSettings(String pod, Map<String, String> expected) {
    Map<String, String> actual =
        await("the settings of " + pod)
            .until(() -> settings(pod), Optional::isPresent)
            .orElseThrow();
    List<String> wrong = new ArrayList<>();
    new TreeMap<>(expected)
        .forEach(
            (name, value) -> {
              if (!value.equals(actual.get(name))) {
                wrong.add(
                    "%s has %s=%s instead of %s".formatted(pod, name, actual.get(name), value));
              }
            });
    return wrong;
  }

  /** Returns a text that changes when a pod comes, goes or gets ready, or a partition migrates. */
  String state() {
    // This includes the preflight pod.
    List<Pod> pods = cluster.client().pods().inNamespace(cluster.namespace()).list().getItems();
    return pods.stream().map(SoakServers::state).sorted().toList().toString();
  }

  private static String state(Pod pod) {
    return "%s %s %b %s"
        .formatted(
            pod.getMetadata().getUid(),
            pod.getStatus().getPhase(),
            PodHistory.isReady(pod),
            query(pod, "statistics").map(fields -> fields.get("migrate_partitions_remaining")));
  }

  private Optional<Map<String, String>> settings(String name) {
    return Optional.ofNullable(cluster.pod(name).get())
        .flatMap(pod -> query(pod, "get-config:context=service", "namespace/test"));
  }

  /** Returns the fields of all responses; empty if the server does not answer. */
  private static Optional<Map<String, String>> query(Pod pod, String... commands) {
    String ip = pod.getStatus().getPodIP();
    if (ip == null) {
      return Optional.empty();
    }
    Map<String, String> fields = new HashMap<>();
    try {
      for (String response : Info.request(ip, Records.SERVICE_PORT, commands).values()) {
        for (String field : response.split(";", -1)) {
          String[] nameAndValue = field.split("=", 2);
          if (nameAndValue.length == 2) {
            fields.put(nameAndValue[0], nameAndValue[1]);
          }
        }
      }
    } catch (AerospikeException noAnswer) {
      return Optional.empty();
    }
    return Optional.of(fields);
  }
}
