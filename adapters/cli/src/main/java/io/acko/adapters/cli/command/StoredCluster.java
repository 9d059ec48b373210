package io.acko.adapters.cli.command;

import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterKey;
import picocli.CommandLine;

/** Reads the resource that a command is about, and tells if there is none. */
final class StoredCluster {
  private final CliEnvironment around;
  private final ConnectionOptions connection;
  private final CommandLine line;

  StoredCluster(CliEnvironment around, ConnectionOptions connection, CommandLine line) {
    this.around = around;
    this.connection = connection;
    this.line = line;
  }

  /** What is done with a resource that is there; gives the exit code. */
  interface Use {
    int of(CliServices tool, ClusterKey key, JsonObject object);
  }

  /** The exit code: that of its use, or 1 where nothing could be read. */
  int read(String name, Use use) {
    try (CliServices tool = connection.open(around)) {
      ClusterKey key = connection.key(tool, name);
      return switch (tool.records().stored(key)) {
        case ReadResult.Unknown<JsonObject>(String why) -> failed(key + " cannot be read: " + why);
        case ReadResult.NotFound<JsonObject> _ ->
            failed(key + " does not exist; look for it with: kubectl get asc --all-namespaces");
        case ReadResult.Found(JsonObject object) -> use.of(tool, key, object);
      };
    }
  }

  private int failed(String why) {
    line.getErr().println(why);
    return 1;
  }
}
