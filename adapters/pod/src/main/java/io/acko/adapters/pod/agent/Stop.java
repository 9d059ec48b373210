package io.acko.adapters.pod.agent;

import io.acko.adapters.pod.RealTimeLoop;
import io.acko.application.pod.PodPorts;
import io.acko.application.pod.migration.RequestHolds;
import io.acko.application.pod.start.RecordShutdown;
import io.acko.application.pod.witness.AwaitRefutation;
import io.acko.application.pod.witness.RecordWitness;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.pod.start.StartOrder;
import java.time.Duration;

/** The commands before and after the stop of a server. */
final class Stop {
  private Stop() {}

  /**
   * Requests the holds, and records the witness meanwhile, because the cluster may have become
   * stable less than a second ago. The pod stops whatever the outcome is.
   *
   * @param longestWait for the end of a doubt about a delete
   */
  static int leave(PodPorts ports, Duration longestWait) throws InterruptedException {
    if (ports.files().exists(PersistedKey.UNANSWERED.key())) {
      return Agent.SUCCEEDED;
    }
    Duration deadline = ports.clock().elapsed().plus(longestWait);
    Jobs jobs = new Jobs(ports.log());
    Thread witness =
        jobs.runOnce(
            "witness",
            () -> {
              RealTimeLoop.run(new AwaitRefutation(ports, longestWait));
              new RecordWitness(ports).run();
            });
    // This job has its own time limit, after which it takes back its requests.
    jobs.runOnce("hold", () -> RealTimeLoop.run(new RequestHolds(ports))).join();
    witness.join(deadline.minus(ports.clock().elapsed()));
    return Agent.SUCCEEDED;
  }

  static int afterShutdown(PodPorts ports, StartOrder.StartServer order)
      throws InterruptedException {
    RealTimeLoop.run(new RecordShutdown(ports, order.fill()));
    return Agent.SUCCEEDED;
  }
}
