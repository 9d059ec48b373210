package io.acko.adapters.cli.command;

import io.acko.domain.cluster.ClusterKey;
import io.acko.domain.document.MapValue;
import io.acko.domain.failure.ReadResult;
import picocli.CommandLine;

/** Reads the resource that a command is about, and tells if there is none. */
final class StoredCluster {
  private final Surroundings around;
  private final ConnectionOptions connection;
  private final CommandLine line;

  StoredCluster(Surroundings around, ConnectionOptions connection, CommandLine line) {
    this.around = around;
    this.connection = connection;
    this.line = line;
  }

  /** What is done with a resource that is there; gives the exit code. */
  interface Use {
    int of(ClusterTool tool, ClusterKey key, MapValue object);
  }

  /** The exit code: that of its use, or 1 where nothing could be read. */
  int read(String name, Use use) {
    try (ClusterTool tool = connection.open(around)) {
      ClusterKey key = connection.key(tool, name);
      return switch (tool.records().stored(key)) {
        case ReadResult.Unknown<MapValue>(String why) -> failed(key + " cannot be read: " + why);
        case ReadResult.NotFound<MapValue> _ ->
            failed(key + " does not exist; look for it with: kubectl get asc --all-namespaces");
        case ReadResult.Found(MapValue object) -> use.of(tool, key, object);
      };
    }
  }

  private int failed(String why) {
    line.getErr().println(why);
    return 1;
  }
}
