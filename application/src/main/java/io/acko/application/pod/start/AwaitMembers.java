package io.acko.application.pod.start;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.state.AgentNotes;
import io.acko.application.port.pod.PodNetwork;
import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.AgentWait;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.ConfLines;
import io.acko.domain.pod.PortState;
import io.acko.domain.pod.conf.OwnNamespace;
import io.acko.domain.pod.conf.PodEnvironment;
import io.acko.domain.pod.start.MemberEntries;
import io.acko.domain.pod.start.MemberSearch;
import io.acko.domain.pod.start.PeerSearch;
import io.acko.domain.pod.start.WaitReason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Waits until the pod's server may start: first for the members ({@link MemberSearch}), and then
 * for any other server ({@link PeerSearch}). The init container runs it once, and the server's
 * container repeats it before a start. There it first waits for a ConfigMap of the pod's {@link
 * OwnNamespace}, because a copied one names the members of another cluster.
 */
public final class AwaitMembers implements PodTask<AwaitMembers.Result> {
  private static final String LOG_PREFIX = "aerospike-init: ";
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration PAUSE = Duration.ofSeconds(2);
  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

  /**
   * @param lastPauseEnd the elapsed time of the pod's clock at the end of the last pause, or empty
   *     if nothing has kept the pod waiting
   */
  public record Result(Optional<Duration> lastPauseEnd) {}

  private enum Stage {
    CONFIG_MAP,
    MEMBERS,
    PEERS,
    PEERS_AGAIN
  }

  private final PodPorts ports;
  private final WaitReason reason;
  private final Duration began;
  private Stage stage;
  private Optional<Duration> lastPauseEnd = Optional.empty();

  /** The time limit of {@link WaitReason#INTERRUPTED} begins now. */
  public AwaitMembers(PodPorts ports, WaitReason reason) {
    this.ports = ports;
    this.reason = reason;
    began = ports.clock().elapsed();
    // The init container has just tested the ConfigMap itself.
    stage = reason == WaitReason.NEW_POD ? Stage.MEMBERS : Stage.CONFIG_MAP;
  }

  @Override
  public Next<Result> step() {
    if (reason.endsAfter(ports.clock().elapsed().minus(began))) {
      return done();
    }
    if (stage == Stage.CONFIG_MAP) {
      Optional<String> obstacle =
          ownNamespace().obstacle(ports.configMapEntry(StartupFiles.KUBERNETES_NAMESPACE));
      if (obstacle.isPresent()) {
        ports.log().say(LOG_PREFIX + obstacle.get());
        new AgentNotes(ports).waitFor(OwnNamespace.WAIT);
        return new Wait<>(PAUSE);
      }
      stage = Stage.MEMBERS;
    }
    MemberEntries entries = new StartFacts(ports).members();
    if (stage == Stage.MEMBERS) {
      MemberSearch search = MemberSearch.begin(entries, ports.pod().name(), reason);
      while (search.next().isPresent()) {
        search = search.after(stateOf(search.next().orElseThrow()));
      }
      if (!search.hasSucceeded()) {
        return pause(search.failure(), AgentWait.forMembers(search.reached(), search.required()));
      }
      stage = Stage.PEERS;
    }
    ConfLines rackConf = new StartFacts(ports).rackConf();
    return PeerSearch.of(entries, rackConf, ports.pod().name())
        .map(this::lookAt)
        .orElseGet(this::done);
  }

  /** The server's container does not know the pod's address, so the hosts file tells it nothing. */
  private OwnNamespace ownNamespace() {
    return OwnNamespace.of(
        PodEnvironment.of(Map.of(), "", Optional.empty()),
        "",
        new StartFacts(ports).text(OwnNamespace.RESOLVER_FILE));
  }

  private Next<Result> lookAt(PeerSearch search) {
    List<Supplier<PortState>> calls =
        search.addresses().stream()
            .<Supplier<PortState>>map(address -> () -> stateOf(address))
            .toList();
    List<PortState> states = ports.network().inParallel(calls);
    List<String> lostPods =
        MemberEntries.linesOf(ports.configMapEntry(StartupFiles.LOST_PODS).orElse(""));
    return switch (search.judge(states, lostPods)) {
      case PeerSearch.PeerRuns _ -> done();
      case PeerSearch.NoneRuns _ when stage == Stage.PEERS_AGAIN -> done();
      case PeerSearch.NoneRuns _ -> {
        stage = Stage.PEERS_AGAIN;
        yield new Wait<>(BETWEEN_LOOKS);
      }
      case PeerSearch.Unclear unclear -> {
        stage = Stage.PEERS;
        yield pause(unclear.message(), AgentWait.forPeers(unclear.obstacle()));
      }
    };
  }

  private PortState stateOf(HostAndPort address) {
    try (PodNetwork.Connection connection = ports.network().connect(address, CONNECT_TIMEOUT)) {
      return connection.state();
    }
  }

  private Next<Result> pause(String why, AgentWait wait) {
    ports.log().say(LOG_PREFIX + why);
    new AgentNotes(ports).waitFor(wait);
    if (reason.isWatchedByProbe()) {
      // The file keeps a startup probe with a time limit from ending the container.
      ports.files().write(PersistedKey.AWAITING_COPIES.key(), "");
    }
    lastPauseEnd = Optional.of(ports.clock().elapsed().plus(PAUSE));
    return new Wait<>(PAUSE);
  }

  private Next<Result> done() {
    new AgentNotes(ports).endWait();
    return new Done<>(new Result(lastPauseEnd));
  }
}
