package io.acko.adapters.simulation.aerospike.info;

import io.acko.adapters.simulation.aerospike.data.SystemMetadata.Module;
import io.acko.adapters.simulation.aerospike.server.ClusterView;
import io.acko.adapters.simulation.aerospike.server.Server;
import java.util.stream.Collectors;

/** Info commands for system metadata. */
final class MetadataCommands {
  private final Server server;

  MetadataCommands(Server server) {
    this.server = server;
  }

  void addTo(Commands commands) {
    commands.add("smd-info", _ -> summary()).add("smd-show", this::show);
  }

  private String summary() {
    ClusterView clusterView = server.clusterView();
    return "smd:n_pending_sets=0,n_events=0,n_nodes="
        + clusterView.size()
        + ",principal="
        + clusterView.principal()
        + ",cluster_key="
        + clusterView.key()
        + ";"
        + module("evict", Module.EVICT)
        + module("sindex", Module.SINDEX)
        + module("truncate", Module.TRUNCATE)
        + module("UDF", Module.UDF);
  }

  private String module(String name, Module module) {
    int keys = server.metadata().entries(module).size();
    int changes = server.metadata().changes(module);
    boolean leads = server.clusterView().principal().equals(server.id().toString());
    return name
        + ":committed_key="
        + (changes == 0 ? "0" : server.clusterView().key())
        + ",committed_tid="
        + changes
        + ",n_keys="
        + keys
        + ",state="
        + (leads ? "pr" : "npr")
        + ";";
  }

  private String truncationMarks() {
    String marks =
        server.metadata().entries(Module.TRUNCATE).stream()
            .map(mark -> mark.key() + "=" + mark.value())
            .collect(Collectors.joining(";"));
    return marks.isEmpty() ? "<empty>" : marks;
  }

  private String show(Command command) {
    return command
        .missing("module")
        .orElseGet(
            () ->
                switch (command.parameter("module").orElse("")) {
                  case "truncate" -> truncationMarks();
                  case "evict", "sindex", "UDF" -> "<empty>";
                  case "security", "roster", "XDR", "masking" -> Commands.ENTERPRISE_ONLY;
                  default -> "ERROR:4:unknown 'module'";
                });
  }
}
