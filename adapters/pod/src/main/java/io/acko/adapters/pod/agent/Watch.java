package io.acko.adapters.pod.agent;

import io.acko.adapters.pod.RealTimeLoop;
import io.acko.application.pod.PodPorts;
import io.acko.application.pod.migration.ControlMigrations;
import io.acko.application.pod.start.AwaitFill;
import io.acko.application.pod.start.AwaitResponse;
import io.acko.application.pod.witness.KeepWitness;
import io.acko.application.pod.witness.MarkMissedWrites;
import io.acko.domain.pod.AgentCommand;
import io.acko.domain.pod.start.StartOrder;

/** Waits for the server's first response, and then runs the jobs beside it until it is killed. */
final class Watch {
  private Watch() {}

  static int run(PodPorts ports, StartOrder.StartServer order) throws InterruptedException {
    if (RealTimeLoop.run(new AwaitResponse(ports, order)) == AwaitResponse.Result.START_AGAIN) {
      return AgentCommand.START_AGAIN_CODE;
    }
    Jobs jobs = new Jobs(ports.log());
    jobs.keepRunning("witness", () -> new KeepWitness(ports));
    jobs.keepRunning("missed-writes", () -> new MarkMissedWrites(ports));
    if (order.fill() != StartOrder.Fill.NOT_NEEDED) {
      jobs.keepRunning("fill", () -> new AwaitFill(ports, order.settings().raisedMinimum()));
    }
    // This job never ends.
    jobs.keepRunning("migrations", () -> new ControlMigrations(ports)).join();
    return Agent.FAILED;
  }
}
