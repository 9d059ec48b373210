package io.acko.adapters.simulation.pod;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.domain.Doc;
import io.acko.domain.spec.ObjectNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** A simulated cluster of two pods, in the first of which a test acts as the agent. */
final class AgentInPod {
  static final String OWN = "demo-0-0";
  static final String PEER = "demo-0-1";
  static final String DEVICE = "/dev/spare";

  /** The data file of each pod's server. */
  static final String DATA_FILE = "/data/test.dat";

  final WhiteBoxCluster cluster = new WhiteBoxCluster(7);

  AgentInPod() {
    cluster
        .spec()
        .override(
            Doc.of(
                """
                {size: 2, image: "aerospike:ce-8.1.1.1",
                 aerospikeConfig: {namespaces: [{name: test, replication-factor: 2,
                   storage-engine: {type: device, filesize: 1073741824, file: %s}}]},
                 storage: {volumes: [
                   {name: data, source: {persistentVolume: {size: 10Gi}}, aerospike: {path: /data}},
                   {name: spare, source: {persistentVolume: {size: 10Gi, volumeMode: Block}},
                    aerospike: {path: %s}}]}}
                """
                    .formatted(DATA_FILE, DEVICE)));
    cluster.start();
  }

  SimulatedAerospike aerospike() {
    return cluster.env().aerospike();
  }

  StoredObject pod(String name) {
    return cluster
        .env()
        .kubernetes()
        .store()
        .get(new ObjectKey(Kinds.POD, "default", name))
        .orElseThrow();
  }

  /** Starts a job that only waits, and returns its ports. */
  PodPorts startAgent() {
    return startAgent(() -> true);
  }

  PodPorts startAgent(BooleanSupplier isAlive) {
    List<PodPorts> started = new ArrayList<>();
    aerospike()
        .agents()
        .<Boolean>run(
            pod(OWN),
            ObjectNames.SERVER_CONTAINER,
            ports -> {
              started.add(ports);
              return () -> new PodTask.Wait<>(Duration.ofDays(1));
            },
            isAlive,
            _ -> {});
    return started.getFirst();
  }
}
