package io.acko.adapters.simulation.aerospike;

import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.PodFiles;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.pod.ServerPodSpec;
import io.acko.adapters.simulation.pod.SimulatedAgents;
import io.acko.application.pod.PodPorts;
import io.acko.application.pod.start.StartFacts;
import io.acko.application.port.pod.TextFiles;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.ConfigHash;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.spec.ObjectNames;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The {@code aerospike.conf} of each pod. */
final class ServerConfFiles {
  private final ObjectStore store;
  private final SimulatedAgents agents;

  /** The address in each pod's file, by pod UID. */
  private final Map<String, String> addresses = new TreeMap<>();

  ServerConfFiles(ObjectStore store, SimulatedAgents agents) {
    this.store = store;
    this.agents = agents;
  }

  /** Writes the files of the init containers, unless the pod has them. */
  void provide(StoredObject pod) {
    TextFiles files = ports(pod).files();
    String address = pod.pod().address();
    String earlier = addresses.put(pod.uid().text(), address);
    Optional<String> text = files.read(PodPaths.OWN_CONF);
    if (text.isEmpty()) {
      new ServerPodSpec(store, pod).conf().ifPresent(conf -> files.write(PodPaths.OWN_CONF, conf));
      files.write(PersistedKey.CONF_HASH.key(), ConfigHash.in(PodFiles.of(store, pod)) + "\n");
      pod.pod()
          .refillReport()
          .ifPresent(end -> files.write(PersistedKey.REFILL_OUTCOME.key(), end));
    } else if (earlier != null) {
      // The simulated kubelet gives each run of the container another address.
      String word = "\\b" + Pattern.quote(earlier) + "\\b";
      files.write(PodPaths.OWN_CONF, text.get().replaceAll(word, address));
    }
  }

  Optional<String> read(StoredObject pod, String path) {
    return ports(pod).files().read(path);
  }

  /** Returns the text with which the pod's server would start now. */
  Optional<String> atNextStart(StoredObject pod) {
    ServerPodSpec spec = new ServerPodSpec(store, pod);
    if (!spec.hasMigrationAgent()) {
      return spec.conf();
    }
    StartFacts facts = new StartFacts(ports(pod));
    return read(pod, PodPaths.OWN_CONF)
        .or(spec::conf)
        .map(facts.settings(facts.isUnfilled())::applyTo);
  }

  private PodPorts ports(StoredObject pod) {
    return agents.ports(pod, ObjectNames.SERVER_CONTAINER);
  }
}
