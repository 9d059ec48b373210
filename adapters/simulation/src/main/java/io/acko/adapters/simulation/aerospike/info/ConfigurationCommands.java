package io.acko.adapters.simulation.aerospike.info;

import io.acko.adapters.simulation.aerospike.conf.KeyValues;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.Server;
import java.util.Optional;

/** The get-config and set-config commands. */
final class ConfigurationCommands {
  private final Server server;
  private final SetConfig change;

  ConfigurationCommands(Mesh mesh, Server server) {
    this.server = server;
    this.change = new SetConfig(mesh, server);
  }

  void addTo(Commands commands) {
    commands
        .add("get-config", this::show)
        .add("config-get", this::show)
        .add("set-config", change::answer)
        .add("config-set", change::answer);
  }

  private String show(Command command) {
    Optional<String> context = command.parameter("context");
    if (context.isEmpty()) {
      return server.settings().service() + ";" + network();
    }
    return switch (context.get()) {
      case "" -> "ERROR:4:missing 'context' value";
      case "service" -> server.settings().service().toString();
      case "network" -> network().toString();
      case "namespace" -> namespace(command);
      case "security", "xdr" -> "";
      default -> "ERROR:4:invalid context";
    };
  }

  private KeyValues network() {
    return new KeyValues(server.settings().network())
        .setAll("heartbeat.mesh-seed-address-port", server.seeds());
  }

  private String namespace(Command command) {
    Optional<String> name = command.namespaceOfSettings();
    return Command.namespaceError(name)
        .orElseGet(
            () ->
                name.flatMap(server.settings()::namespace)
                    .map(KeyValues::toString)
                    .orElse(Commands.UNKNOWN_NAMESPACE));
  }
}
