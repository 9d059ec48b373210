package io.acko.adapters.pod;

import io.acko.application.pod.PodPorts;
import io.acko.domain.pod.PodIdentity;
import java.io.PrintStream;

/** Puts together the real ports for one process of the agent. */
public final class LinuxPorts {
  private LinuxPorts() {}

  /** Returns ports that log to the given stream. Their elapsed time starts now. */
  public static PodPorts of(PodIdentity pod, PrintStream log) {
    return new PodPorts(
        pod,
        new LinuxTextFiles(),
        new LinuxStorage(),
        new SocketNetwork(),
        new SystemClock(),
        new StreamLog(log));
  }
}
