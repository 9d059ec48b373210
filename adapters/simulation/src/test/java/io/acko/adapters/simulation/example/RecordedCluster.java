package io.acko.adapters.simulation.example;

import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.operator.OperatorProcess;
import io.acko.adapters.simulation.operator.SimulatedLease;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.NodeInfoQuery;
import java.time.Duration;
import java.util.List;

/** Three stable simulated Aerospike nodes and a recording of their info responses. */
final class RecordedCluster {
  private final SimulationEnvironment env = new SimulationEnvironment(new Seed(1), 1);
  private final Recording recording;

  RecordedCluster() {
    env.user().spec().size(3);
    env.operator().start();
    env.user().applySpec();
    env.engine().run(Duration.ofMinutes(5));
    recording = Recording.of(record().text());
  }

  /** Records the queries for every expected cluster size. */
  private Recording record() {
    Recording fresh = Recording.empty();
    for (StoredObject pod : pods()) {
      for (int size = 1; size <= pods().size() + 1; size++) {
        new NodeInfoQuery(size).of(command -> answer(fresh, pod, command));
      }
    }
    return fresh;
  }

  private String answer(Recording fresh, StoredObject pod, String command) {
    String response = env.aerospike().info(pod.key(), command).orElseThrow();
    fresh.note(pod.key().name(), command, response);
    return response;
  }

  SimulationEnvironment env() {
    return env;
  }

  Recording recording() {
    return recording;
  }

  List<AerospikeEndpoint> servers() {
    return pods().stream()
        .map(pod -> new AerospikeEndpoint(pod.key().name(), pod.pod().address(), 3000))
        .toList();
  }

  private List<StoredObject> pods() {
    return List.copyOf(env.kubernetes().store().list(Kinds.POD));
  }

  OperatorProcess readOnlyPorts() {
    OperatorProcess process =
        new OperatorProcess(
            env.engine(), env.kubernetes(), env.aerospike(), new SimulatedLease(), _ -> {});
    env.engine().run(Duration.ofSeconds(1));
    return process;
  }
}
