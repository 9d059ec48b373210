package io.acko.adapters.simulation.aerospike;

import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.pod.ServerPodSpec;
import io.acko.adapters.simulation.pod.SimulatedAgents;
import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.witness.AwaitRefutation;
import io.acko.application.pod.witness.CheckLastDeletes;
import io.acko.application.pod.witness.KeepWitness;
import io.acko.application.pod.witness.MarkMissedWrites;
import io.acko.application.pod.witness.NoteLostPartitions;
import io.acko.application.pod.witness.RecordWitness;
import io.acko.domain.pod.witness.Doubt;
import io.acko.domain.spec.ObjectNames;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Runs the jobs that keep a pod's witnesses true, from the start of its server until its stop. */
final class WitnessKeepers {
  private final ObjectStore store;
  private final SimulatedAgents agents;

  /** The UIDs of the pods whose preStop hook waits for the end of a doubt. */
  private final Set<String> leaving = new TreeSet<>();

  WitnessKeepers(ObjectStore store, SimulatedAgents agents) {
    this.store = store;
    this.agents = agents;
  }

  /** Starts the jobs beside a new server. */
  void watch(StoredObject pod, Server server, WatchReports reports) {
    if (keepsWitness(pod)) {
      agents.runBeside(pod, server, ports -> reports.of(new KeepWitness(ports)));
      agents.runBeside(pod, server, MarkMissedWrites::new);
      agents.runBeside(pod, server, NoteLostPartitions::new);
    }
  }

  /** Runs the preStop hook's part: the cluster may have become stable less than a second ago. */
  void leave(StoredObject pod, Server server, Runnable then) {
    Duration longestWait = Doubt.waitBeforeStop(Duration.ofSeconds(pod.gracePeriodSeconds()));
    leaving.add(pod.uid().text());
    agents.run(
        pod,
        ObjectNames.SERVER_CONTAINER,
        ports -> {
          PodTask<Boolean> wait = new AwaitRefutation(ports, longestWait);
          return () -> server.isRunning() ? wait.step() : new PodTask.Done<>(false);
        },
        () -> true,
        _ -> {
          leaving.remove(pod.uid().text());
          runOnce(pod, server, ports -> new RecordWitness(ports).run());
          then.run();
        });
  }

  /** Returns whether the preStop hook of a pod still waits for the end of a doubt. */
  boolean isLeaving(StoredObject pod) {
    return leaving.contains(pod.uid().text());
  }

  /** Runs just before the server gets its SIGTERM. */
  void beforeStop(StoredObject pod, Server server) {
    runOnce(pod, server, ports -> new CheckLastDeletes(ports).run());
  }

  private void runOnce(StoredObject pod, Server server, Consumer<PodPorts> job) {
    agents.run(
        pod,
        ObjectNames.SERVER_CONTAINER,
        ports ->
            () -> {
              job.accept(ports);
              return new PodTask.Done<>(true);
            },
        () -> keepsWitness(pod) && server.isRunning(),
        _ -> {});
  }

  private boolean keepsWitness(StoredObject pod) {
    return new ServerPodSpec(store, pod).keepsWitness();
  }
}
