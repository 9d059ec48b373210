package io.acko.application.port.pod;

import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.pod.InfoReply;
import io.acko.domain.pod.PortState;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** The TCP connections of a pod. No method throws, and no answer of DNS is cached. */
public interface PodNetwork {
  /** One attempt to connect. All its replies come from the same server process. */
  interface Connection extends AutoCloseable {
    /** Returns how the attempt has ended. */
    PortState state();

    /**
     * Sends one info command. The connection stays usable after a silence, and the late response is
     * then skipped. If the attempt to connect has failed, the connection counts as closed.
     */
    InfoReply ask(String command, Duration within);

    @Override
    void close();
  }

  /** Resolves the name and connects, both within the given time. */
  Connection connect(HostAndPort address, Duration within);

  /** Runs calls of this port side by side, and returns their results in the same order. */
  <T> List<T> inParallel(List<Supplier<T>> calls);
}
