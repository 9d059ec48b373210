package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.json.JsonObject;
import java.util.Optional;

/** Checks that every Aerospike node's runtime configuration matches the spec. */
public final class RuntimeConfigOracle implements Oracle {
  private static final String FILES = "proto-fd-max";
  private static final String COPIES = "replication-factor";

  private final ObjectStore store;
  private final SimulatedAerospike aerospike;
  private final OracleViolations violations;

  public RuntimeConfigOracle(
      ObjectStore store, SimulatedAerospike aerospike, OracleViolations violations) {
    this.store = store;
    this.aerospike = aerospike;
    this.violations = violations;
  }

  public void requireDesiredConfig() {
    for (StoredObject cluster : store.list(Kinds.CLUSTER)) {
      JsonObject config = ExpectedState.spec(cluster).document().map("aerospikeConfig");
      for (StoredObject pod : store.list(Kinds.POD)) {
        Optional<Server> server = aerospike.server(pod.key());
        require(
            pod,
            config.text("service", FILES),
            server.flatMap(one -> one.settings().service().get(FILES)));
        for (JsonObject namespace : config.list("namespaces").maps()) {
          require(
              pod,
              namespace.text(COPIES),
              server
                  .flatMap(one -> one.settings().namespace(namespace.text("name").orElse("")))
                  .flatMap(settings -> settings.get(COPIES)));
        }
      }
    }
  }

  private void require(StoredObject pod, Optional<String> desired, Optional<String> has) {
    if (!has.equals(desired)) {
      violations.report(this, pod.key() + " runs with " + has + ", expected " + desired);
    }
  }
}
