package io.acko.domain.pod.start;

import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.ConfLines;
import io.acko.domain.pod.PortState;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One look at the heartbeat ports of the mesh seeds.
 *
 * <p>Without a minimum above 1, a server that finds no other server forms a cluster of its own. So
 * it starts only if another server answers, or if none runs.
 *
 * @param self this pod's own DNS name, which shows whether DNS works
 */
public record PeerSearch(List<HostAndPort> peers, HostAndPort self) {
  /** What the pod concludes from one look. */
  public sealed interface Finding {}

  /** The server can join another one. */
  public record PeerRuns() implements Finding {}

  /** No other server seems to run. One lost DNS packet looks the same, so look a second time. */
  public record NoneRuns() implements Finding {}

  /** Another server may run, although the pod cannot reach it. */
  public record Unclear(String obstacle) implements Finding {
    public String message() {
      return "no other server answers on its heartbeat port, and "
          + obstacle
          + "; check DNS and the network policies";
    }
  }

  public PeerSearch {
    peers = List.copyOf(peers);
  }

  /** Returns empty if the server may start without a look. */
  public static Optional<PeerSearch> of(MemberEntries entries, ConfLines rackConf, String pod) {
    if (!isNeeded(entries)) {
      return Optional.empty();
    }
    List<HostAndPort> seeds = rackConf.seeds();
    List<HostAndPort> peers = seeds.stream().filter(seed -> !isOf(seed, pod)).toList();
    if (peers.isEmpty()) {
      return Optional.empty();
    }
    HostAndPort first = peers.getFirst();
    String host =
        seeds.stream()
            .filter(seed -> isOf(seed, pod))
            .map(HostAndPort::host)
            .findFirst()
            // The seeds omit some pods if there are more than eight.
            .orElse(pod + "." + first.host().substring(first.host().indexOf('.') + 1));
    return Optional.of(new PeerSearch(peers, new HostAndPort(host, first.port())));
  }

  /** A 1 without required members is the user's own value. */
  private static boolean isNeeded(MemberEntries entries) {
    return entries.minimumText().isEmpty()
        || (!entries.requiredText().isEmpty() && entries.minimum().equals(Optional.of(1)));
  }

  private static boolean isOf(HostAndPort seed, String pod) {
    return MemberEntries.podOf(seed.host()).equals(pod);
  }

  /** Returns the addresses to try: the peers, and then the pod itself. */
  public List<HostAndPort> addresses() {
    return Stream.concat(peers.stream(), Stream.of(self)).toList();
  }

  /**
   * @param states the result for each of the {@link #addresses}
   * @param lostPods the lines of {@link StartupFiles#LOST_PODS}
   */
  public Finding judge(List<PortState> states, List<String> lostPods) {
    if (states.subList(0, peers.size()).contains(PortState.OPEN)) {
      return new PeerRuns();
    }
    // A pod that does not exist has no name. That proves nothing unless this pod's name resolves.
    if (states.getLast() == PortState.UNRESOLVED) {
      return new Unclear("DNS does not resolve " + self.host());
    }
    List<String> silent =
        IntStream.range(0, peers.size())
            .filter(index -> states.get(index) == PortState.SILENT)
            .mapToObj(index -> MemberEntries.podOf(peers.get(index).host()))
            .filter(name -> !lostPods.contains(name))
            .toList();
    return silent.isEmpty()
        ? new NoneRuns()
        : new Unclear(
            "these pods neither accept nor refuse connections: " + String.join(" ", silent));
  }
}
