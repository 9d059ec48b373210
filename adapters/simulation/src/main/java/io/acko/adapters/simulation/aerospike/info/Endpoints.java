package io.acko.adapters.simulation.aerospike.info;

import io.acko.adapters.simulation.aerospike.server.PeerLog;
import io.acko.adapters.simulation.aerospike.server.Server;
import java.util.ArrayList;
import java.util.List;

/** The response to {@code endpoints}. Keys repeat for each peer. */
final class Endpoints {
  private final Server server;

  Endpoints(Server server) {
    this.server = server;
  }

  @Override
  public String toString() {
    List<String> parts = new ArrayList<>();
    String address = server.startParameters().address();
    int port = server.startParameters().port();
    parts.add("service.port=" + port);
    parts.add("service.addresses=" + address);
    access(parts, "", "access");
    access(parts, "alternate-", "alternate-access");
    parts.add("service.tls-port=0");
    parts.add("admin.port=" + server.startParameters().conf().network("admin").number("port", 0));
    parts.add("admin.addresses=" + address);
    section(parts, "heartbeat", 3002);
    section(parts, "fabric", 3001);
    return String.join(";", parts);
  }

  private void access(List<String> parts, String kind, String name) {
    List<String> hosts = PeerCommands.hosts(server, kind);
    parts.add("service." + name + "-port=" + PeerCommands.port(server, kind));
    parts.add(
        "service." + name + "-addresses=" + (hosts.isEmpty() ? "null" : String.join(",", hosts)));
  }

  private void section(List<String> parts, String name, int otherwise) {
    long port = server.startParameters().conf().network(name).number("port", otherwise);
    parts.add(name + ".port=" + port);
    parts.add(name + ".addresses=" + server.startParameters().address());
    for (PeerLog.Peer peer : server.peers().all()) {
      if (peer.present()) {
        String endpoint =
            peer.server().startParameters().address()
                + ":"
                + peer.server().startParameters().conf().network(name).number("port", otherwise);
        parts.add(
            name
                + ".peer=node-id="
                + peer.server().id()
                + ":endpoint="
                + endpoint
                + ":endpoint-tls="
                + endpoint);
      }
    }
  }
}
