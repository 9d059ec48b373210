package io.acko.adapters.simulation.aerospike;

import io.acko.adapters.simulation.aerospike.server.VolumeFiles;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.pod.InitialConf;
import io.acko.adapters.simulation.pod.ServerPodSpec;
import io.acko.adapters.simulation.pod.SimulatedAgents;
import io.acko.application.pod.PodPorts;
import io.acko.application.pod.start.StartFacts;
import io.acko.domain.pod.conf.OwnConf;
import io.acko.domain.spec.ObjectNames;
import java.util.Optional;

/** The {@code aerospike.conf} of each pod. */
record ServerConfFiles(ObjectStore store, VolumeFiles files, SimulatedAgents agents) {
  Optional<String> read(StoredObject pod, String path) {
    return ports(pod).files().read(path);
  }

  /** Returns the text with which the pod's server would start now. */
  Optional<String> atNextStart(StoredObject pod) {
    Optional<String> text = new InitialConf(store, pod).in(files).map(OwnConf::text);
    if (!new ServerPodSpec(store, pod).hasMigrationAgent()) {
      return text;
    }
    StartFacts facts = new StartFacts(ports(pod));
    return text.map(facts.settings(facts.isUnfilled())::applyTo);
  }

  private PodPorts ports(StoredObject pod) {
    return agents.ports(pod, ObjectNames.SERVER_CONTAINER);
  }
}
