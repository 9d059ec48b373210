package io.acko.adapters.simulation.pod;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.TaskRun;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/** One job of an agent. If the agent is killed, the job starts anew after a second. */
final class AgentProcess<R> {
  private static final Duration RESTART_DELAY = Duration.ofSeconds(1);

  private final PodPorts ports;
  private final SimulatedNetwork network;
  private final Function<PodPorts, PodTask<R>> job;
  private Optional<TaskRun<R>> run = Optional.empty();

  AgentProcess(PodPorts ports, SimulatedNetwork network, Function<PodPorts, PodTask<R>> job) {
    this.ports = ports;
    this.network = network;
    this.job = job;
  }

  /** Runs one step. Its timeouts are added to the wait, or put a wait before the job's end. */
  PodTask.Next<R> step() {
    PodTask.Next<R> next = stepUnlessKilled();
    if (next instanceof PodTask.Done<R>) {
      ports.storage().releaseLocks();
    }
    Duration waited = network.takeWaitedTime();
    if (waited.isZero()) {
      return next;
    }
    return switch (next) {
      case PodTask.Wait<R>(Duration time) -> new PodTask.Wait<>(time.plus(waited));
      case PodTask.Idle<R>(Duration time) -> new PodTask.Wait<>(time.plus(waited));
      case PodTask.Done<R> _, PodTask.ContinueWith<R> _ -> {
        run = Optional.of(new TaskRun<>(() -> next));
        yield new PodTask.Wait<>(waited);
      }
    };
  }

  private PodTask.Next<R> stepUnlessKilled() {
    try {
      if (run.isEmpty()) {
        run = Optional.of(new TaskRun<>(job.apply(ports)));
      }
      return run.get().step();
    } catch (AgentKills.Killed _) {
      run = Optional.empty();
      ports.storage().releaseLocks();
      return new PodTask.Wait<>(RESTART_DELAY);
    }
  }
}
