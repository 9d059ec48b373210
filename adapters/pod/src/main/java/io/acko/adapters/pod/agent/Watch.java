package io.acko.adapters.pod.agent;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.migration.ControlMigrations;
import io.acko.application.pod.start.AwaitFill;
import io.acko.application.pod.start.AwaitResponse;
import io.acko.application.pod.witness.CheckLastDeletes;
import io.acko.application.pod.witness.FlushDataFiles;
import io.acko.application.pod.witness.KeepWitness;
import io.acko.application.pod.witness.MarkMissedWrites;
import io.acko.application.pod.witness.NoteLostPartitions;
import io.acko.domain.pod.AgentCommand;
import io.acko.domain.pod.start.StartOrder;
import io.acko.domain.pod.witness.UnwatchedMark;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/**
 * Waits for the server's first response, and then runs the jobs beside it until it is killed. All
 * the time, it reports to the supervisor whether it watches the server; see {@link UnwatchedMark}.
 */
final class Watch {
  private final PodPorts ports;
  private final StartOrder.StartServer order;
  private final InputStream requests;
  private final PrintStream reports;
  private final Jobs jobs;
  private volatile Optional<Duration> lastRound = Optional.empty();
  private volatile Optional<AwaitResponse.Result> response = Optional.empty();

  Watch(PodPorts ports, StartOrder.StartServer order, InputStream requests, PrintStream reports) {
    this.ports = ports;
    this.order = order;
    this.requests = requests;
    this.reports = reports;
    this.jobs = new Jobs(ports.log());
  }

  int run() throws InterruptedException {
    jobs.keepRunning("response", () -> new AwaitResponse(ports, order).then(this::startJobs));
    while (!response.equals(Optional.of(AwaitResponse.Result.START_AGAIN))) {
      boolean isWatching = UnwatchedMark.isWatching(lastRound, ports.clock().elapsed());
      reports.println(UnwatchedMark.report(isWatching));
      Thread.sleep(UnwatchedMark.REPORT_PERIOD);
    }
    return AgentCommand.START_AGAIN_CODE;
  }

  private PodTask<Boolean> startJobs(AwaitResponse.Result result) {
    response = Optional.of(result);
    if (result == AwaitResponse.Result.RESPONDED) {
      jobs.keepRunning("witness", () -> reporting(new KeepWitness(ports)));
      jobs.keepRunning("missed-writes", () -> new MarkMissedWrites(ports));
      jobs.keepRunning("flush", () -> new FlushDataFiles(ports));
      jobs.keepRunning("lost-partitions", () -> new NoteLostPartitions(ports));
      jobs.keepRunning("migrations", () -> new ControlMigrations(ports));
      jobs.runOnce("last-check", this::checkOnRequest);
      if (order.fill() != StartOrder.Fill.NOT_NEEDED) {
        jobs.keepRunning("fill", () -> new AwaitFill(ports, order.settings().raisedMinimum()));
      }
    }
    return PodTask.of(true);
  }

  private void checkOnRequest() {
    new BufferedReader(new InputStreamReader(requests, StandardCharsets.UTF_8))
        .lines()
        .filter(_ -> new CheckLastDeletes(ports).run())
        .forEach(_ -> reports.println(UnwatchedMark.CHECKED));
  }

  /** A task that has thrown an exception does not watch. */
  private PodTask<Boolean> reporting(KeepWitness keeper) {
    return () -> {
      boolean hasSurvived = false;
      try {
        PodTask.Next<Boolean> next = keeper.step();
        hasSurvived = true;
        return next;
      } finally {
        lastRound =
            hasSurvived && keeper.isWatching()
                ? Optional.of(ports.clock().elapsed())
                : Optional.empty();
      }
    };
  }
}
