package io.acko.application.pod.start;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.witness.RetainedWitnesses;
import io.acko.application.port.pod.PodNetwork;
import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.WaitingServers;
import io.acko.domain.pod.InfoReply;
import io.acko.domain.pod.PodIdentity;
import io.acko.domain.pod.PortState;
import io.acko.domain.pod.start.SilentRounds;
import io.acko.domain.pod.start.StartOrder;
import java.time.Duration;

/**
 * Waits for the first response of a server that has just started; see {@link SilentRounds}. The
 * caller ends this task if the server ends.
 */
public final class AwaitResponse implements PodTask<AwaitResponse.Result> {
  private static final Duration WHILE_LOADING = Duration.ofMillis(500);

  /** What the first process of the container does next. */
  public enum Result {
    /** It starts the jobs that run beside a server. */
    RESPONDED,
    /**
     * It stops the server, and prepares another start. The container goes on, because the kubelet
     * would delay its restart, and report a failure.
     */
    START_AGAIN
  }

  private final PodPorts ports;
  private final boolean startedUnfilled;
  private SilentRounds rounds;

  public AwaitResponse(PodPorts ports, StartOrder.StartServer start) {
    this.ports = ports;
    startedUnfilled = start.fill() == StartOrder.Fill.UNFILLED;
    rounds = SilentRounds.begin(start.settings());
  }

  @Override
  public Next<Result> step() {
    // An agent can start anew beside a server that has responded before. That server may have
    // accepted writes, so no silence is a reason to stop it.
    if (!ports.files().exists(PersistedKey.UNANSWERED.key())) {
      // The supervisor can have seen the first response before this task.
      new RetainedWitnesses(ports).restore();
      return afterResponse();
    }
    HostAndPort server = ports.pod().serverOn(PodIdentity.LOOPBACK);
    Duration limit = WaitingServers.RESPONSE_TIMEOUT;
    try (PodNetwork.Connection connection = ports.network().connect(server, limit)) {
      if (connection.state() == PortState.OPEN) {
        new RetainedWitnesses(ports).restore();
      }
      return switch (connection.state()) {
        case REFUSED, UNRESOLVED -> new Wait<>(WHILE_LOADING);
        // The attempt to connect hangs too, once unaccepted connections fill the server's backlog.
        case SILENT -> afterSilence();
        // A closed connection is a response.
        case OPEN ->
            connection.ask("status", limit) instanceof InfoReply.Silence
                ? afterSilence()
                : afterResponse();
      };
    }
  }

  private Next<Result> afterSilence() {
    // The file keeps a startup probe with a time limit from ending the container.
    ports.files().write(PersistedKey.AWAITING_COPIES.key(), "");
    rounds = rounds.afterSilence(new StartFacts(ports).settings(startedUnfilled).cluster());
    if (!rounds.requireNewStart()) {
      return new Wait<>(Duration.ZERO);
    }
    ports
        .log()
        .say(
            "aerospike-start: the server waits for a cluster with an outdated min-cluster-size or"
                + " replication factor, so it starts again");
    return new Done<>(Result.START_AGAIN);
  }

  private Next<Result> afterResponse() {
    ports.files().delete(PersistedKey.UNANSWERED.key());
    ports.files().delete(PersistedKey.AWAITING_COPIES.key());
    return new Done<>(Result.RESPONDED);
  }
}
