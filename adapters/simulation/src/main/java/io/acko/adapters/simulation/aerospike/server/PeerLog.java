package io.acko.adapters.simulation.aerospike.server;

import java.util.ArrayList;
import java.util.List;

/**
 * A node's current and former peers. The peers generation increases by two per arrival and by one
 * per departure.
 */
public final class PeerLog {
  private final List<Peer> peers = new ArrayList<>();
  private int generation;

  /** A current or former peer. */
  public record Peer(Server server, boolean present, int generation) {}

  void arrived(Server server) {
    generation += 2;
    put(new Peer(server, /* present= */ true, generation));
  }

  void departed(Server server) {
    generation += 1;
    put(new Peer(server, /* present= */ false, generation));
  }

  /** Removes the former peers, which Aerospike calls alumni. */
  public void forgetDeparted() {
    peers.removeIf(peer -> !peer.present());
  }

  public int generation() {
    return generation;
  }

  /** Returns all peers in order of first arrival. */
  public List<Peer> all() {
    return List.copyOf(peers);
  }

  boolean hasPresent(Server server) {
    return peers.stream().anyMatch(peer -> peer.present() && peer.server() == server);
  }

  private void put(Peer peer) {
    for (int i = 0; i < peers.size(); i++) {
      if (peers.get(i).server().id().equals(peer.server().id())) {
        peers.set(i, peer);
        return;
      }
    }
    peers.add(peer);
  }
}
