package io.acko.adapters.pod.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.acko.adapters.pod.RealTimeLoop;
import io.acko.application.pod.PodPorts;
import io.acko.application.pod.erasure.DiscardSurplus;
import io.acko.application.pod.start.PrepareServer;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.pod.start.OrderLines;
import io.acko.domain.pod.start.StartOrder;
import java.io.PrintStream;

/** Prepares one start of the server, and prints the order for the supervisor. */
final class Prepare {
  private Prepare() {}

  static int run(PodPorts ports, PrintStream out) throws InterruptedException {
    StartOrder order = RealTimeLoop.run(new PrepareServer(ports, DiscardSurplus::new));
    if (order instanceof StartOrder.EndContainer(String report)) {
      ports.files().write(PodPaths.TERMINATION_LOG, report + "\n");
    }
    out.writeBytes((String.join("\n", OrderLines.of(order)) + "\n").getBytes(UTF_8));
    // A part of an order could lack a file to lock.
    return out.checkError() ? Agent.FAILED : Agent.SUCCEEDED;
  }
}
