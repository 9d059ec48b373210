package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStatus;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.json.Quantity;
import java.util.Map;
import java.util.TreeMap;

/** Checks that no server enlarges a data file beyond the capacity of its volume. */
public final class VolumeSizeOracle implements Oracle {
  private final ObjectStore store;
  private final SimulatedAerospike aerospike;
  private final OracleViolations violations;

  /** The size in bytes of each data file, by the UID of its PVC and its path. */
  private final Map<String, Long> fileSizes = new TreeMap<>();

  public VolumeSizeOracle(
      ObjectStore store, SimulatedAerospike aerospike, OracleViolations violations) {
    this.store = store;
    this.aerospike = aerospike;
    this.violations = violations;
  }

  @Override
  public void changed(StoreChange change) {
    if (change.isOfDatabasePod()) {
      aerospike.server(change.key()).filter(Server::isRunning).ifPresent(this::checkFiles);
    }
  }

  private void checkFiles(Server server) {
    for (var data : server.namespaces()) {
      DataFiles files = new DataFiles(server, data.namespace());
      long size = server.setting(data.namespace(), "storage-engine.filesize");
      for (String path : files.paths()) {
        files.pvcOf(path, store.list(Kinds.PVC)).ifPresent(pvc -> check(pvc, path, size));
      }
    }
  }

  private void check(StoredObject pvc, String path, long size) {
    Long before = fileSizes.put(pvc.uid().text() + path, size);
    String capacity =
        pvc.status() instanceof ObjectStatus.Fields(var fields)
            ? fields.text("capacity", "storage").orElse("0")
            : "0";
    if (before != null && size > before && Quantity.isLarger(Long.toString(size), capacity)) {
      violations.reportBlocking(
          this, pvc.key() + " has " + capacity + ", but its data file grew to " + size + " bytes");
    }
  }
}
