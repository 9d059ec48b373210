package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStatus;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.json.Quantity;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Checks that no server enlarges a data file beyond the capacity of its volume. */
public final class VolumeSizeOracle implements Oracle {
  private final ObjectStore store;
  private final SimulatedAerospike aerospike;
  private final OracleViolations violations;

  /** The size in bytes of the data file, by the UID of its PVC. */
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
      ObjectKey pod = change.key();
      Optional<StoredObject> pvc = store.get(pod.sibling(Kinds.PVC, "data-vol-" + pod.name()));
      Optional<Server> server =
          aerospike
              .server(pod)
              .filter(one -> one.isRunning() && one.nodeNamespace("test").isPresent());
      if (pvc.isPresent() && server.isPresent()) {
        check(pvc.get(), server.get().setting("test", "storage-engine.filesize"));
      }
    }
  }

  private void check(StoredObject pvc, long size) {
    Long before = fileSizes.put(pvc.uid().text(), size);
    String capacity =
        pvc.status() instanceof ObjectStatus.Fields(var fields)
            ? fields.text("capacity", "storage").orElse("0")
            : "0";
    if (before != null && size > before && Quantity.isLarger(Long.toString(size), capacity)) {
      violations.report(
          this, pvc.key() + " has " + capacity + ", but its data file grew to " + size + " bytes");
    }
  }
}
