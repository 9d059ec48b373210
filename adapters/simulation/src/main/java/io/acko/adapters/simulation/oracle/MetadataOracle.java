package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.aerospike.data.SystemMetadata.Module;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.domain.status.ClusterPhase;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that a secondary index and a UDF survive restarts, refills and hibernation. */
public final class MetadataOracle implements Oracle, MeshListener {
  private static final String CREATE_INDEX =
      "sindex-create:namespace=test;set=demo;indexname=by_v;bin=v;type=numeric";
  private static final String PUT_UDF =
      "udf-put:filename=f.lua;udf-type=LUA;content-len=8;content=cmV0dXJu";

  private final ObjectStore store;
  private final SimulatedAerospike aerospike;
  private final OracleViolations violations;
  private final Mesh mesh;

  /**
   * Whether the index and the UDF must exist. Reset after a loss that is no violation, so that they
   * are created again.
   */
  private boolean created;

  public MetadataOracle(
      ObjectStore store, SimulatedAerospike aerospike, OracleViolations violations) {
    this.store = store;
    this.mesh = aerospike.mesh();
    this.aerospike = aerospike;
    this.violations = violations;
  }

  /** Creates the index and the UDF when the cluster is first complete. */
  @Override
  public void changed(StoreChange change) {
    if (change.isOf(Kinds.PVC) && change.isRemoved()) {
      created &= isOnARunningServer();
    }
    if (!created
        && change.isOf(Kinds.CLUSTER)
        && change.after().clusterStatus().phase().equals(Optional.of(ClusterPhase.COMPLETED))) {
      created = store.list(Kinds.POD).stream().anyMatch(pod -> create(pod.key()));
    }
  }

  /** Without a PVC, the metadata survives only as long as a running member has it. */
  @Override
  public void stopped(Server server) {
    created &= !store.list(Kinds.PVC).isEmpty() || isOnARunningServer();
  }

  private boolean isOnARunningServer() {
    return mesh.running().stream()
        .anyMatch(server -> !server.metadata().entries(Module.SINDEX).isEmpty());
  }

  private boolean create(ObjectKey pod) {
    return Stream.of(CREATE_INDEX, PUT_UDF)
        .allMatch(command -> aerospike.info(pod, command).equals(Optional.of("ok")));
  }

  /** Requires that every running server has the index and the UDF. */
  @Override
  public void ended() {
    for (Server server : aerospike.mesh().running()) {
      for (Module module : List.of(Module.SINDEX, Module.UDF)) {
        if (created && server.metadata().entries(module).isEmpty()) {
          violations.reportBlocking(
              this, "node " + server + " has lost its " + module + " metadata");
        }
      }
    }
  }
}
