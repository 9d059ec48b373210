package io.acko.adapters.cli.command;

import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterKey;
import picocli.CommandLine;

/** Reads the AerospikeCluster that a command names, and prints an error if that fails. */
final class StoredClusterLoader {
  private final CliEnvironment env;
  private final ConnectionOptions connection;
  private final CommandLine line;

  StoredClusterLoader(CliEnvironment env, ConnectionOptions connection, CommandLine line) {
    this.env = env;
    this.connection = connection;
    this.line = line;
  }

  /** Processes the resource and returns the exit code. */
  interface Action {
    int of(CliServices services, ClusterKey key, JsonObject object);
  }

  /** Returns the action's exit code, or 1 if the resource cannot be read. */
  int read(String name, Action action) {
    try (CliServices services = connection.open(env)) {
      ClusterKey key = connection.key(services, name);
      return switch (services.reader().stored(key)) {
        case ReadResult.Unknown<JsonObject>(String why) -> failed(key + " cannot be read: " + why);
        case ReadResult.NotFound<JsonObject> _ ->
            failed(key + " does not exist; list clusters with: kubectl get asc --all-namespaces");
        case ReadResult.Found(JsonObject object) -> action.of(services, key, object);
      };
    }
  }

  private int failed(String why) {
    line.getErr().println(why);
    return 1;
  }
}
