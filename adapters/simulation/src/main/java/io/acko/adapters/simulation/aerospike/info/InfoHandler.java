package io.acko.adapters.simulation.aerospike.info;

import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.Server;
import java.time.Duration;

/**
 * Answers one server's info commands in the format measured on 8.1.2. Commands that only log return
 * {@code ok}, and size histograms are empty.
 */
public final class InfoHandler {
  private final Mesh mesh;
  private final Server server;
  private final Commands commands = new Commands();

  public InfoHandler(Mesh mesh, Server server, Connections connections) {
    this.mesh = mesh;
    this.server = server;
    new IdentityCommands(server).addTo(commands);
    new PeerCommands(mesh, server).addTo(commands);
    new ClusterStateCommands(mesh, server).addTo(commands);
    new StatisticsCommands(mesh, server, connections).addTo(commands);
    new ConfigurationCommands(mesh, server).addTo(commands);
    new LoggingCommands(server).addTo(commands);
    Indexes indexes = new Indexes(mesh, server);
    indexes.addTo(commands);
    new Sets(server, indexes).addTo(commands);
    new Latencies(mesh, server).addTo(commands);
    new UdfModules(mesh, server).addTo(commands);
    new Truncations(mesh, server).addTo(commands);
    new MetadataCommands(server).addTo(commands);
    commands.enterprise(
        "quiesce",
        "quiesce-undo",
        "racks",
        "rack-ids",
        "roster",
        "roster-set",
        "revive",
        "feature-key",
        "masking",
        "masking-show",
        "xdr-dc-state",
        "xdr-get-filter",
        "xdr-set-filter",
        "service-tls-std",
        "service-tls-alt",
        "peers-tls-std",
        "peers-tls-alt",
        "alumni-tls-std",
        "alumni-tls-alt");
    commands.add("help", _ -> String.join(";", commands.names()));
  }

  /** Answers a command that was queued for {@code waited}. */
  public String answerLate(String command, long now, Duration waited) {
    long most = server.settings().service().number("info-max-ms");
    return waited.compareTo(Duration.ofMillis(most)) > 0 ? Commands.TIMEOUT : answer(command, now);
  }

  /** Returns the response without its line ending. Errors are returned as text. */
  public String answer(String command, long now) {
    mesh.advance(now);
    return answerNow(command);
  }

  /** Like {@link #answer}, at the time that the servers have reached. */
  public String answerNow(String command) {
    return commands.answer(Command.parse(command));
  }
}
