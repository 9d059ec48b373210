package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.aerospike.conf.KeyValues;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Checks that every Aerospike node runs with the values of the spec for {@code proto-fd-max}, the
 * replication factor, the log levels and the migration settings.
 */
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
        requireLogLevels(pod, config.list("logging").maps());
        server.ifPresent(one -> requireMigrationSettings(pod, one, config));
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

  private void requireMigrationSettings(StoredObject pod, Server server, JsonObject config) {
    KeyValues service = server.settings().service();
    require(
        pod,
        config.text("service", MigrationRequest.THREADS).or(() -> Optional.of("1")),
        service.get(MigrationRequest.THREADS));
    require(
        pod,
        config.text("service", MigrationRequest.INCOMING).or(() -> Optional.of("4")),
        service.get(MigrationRequest.INCOMING));
    for (JsonObject namespace : config.list("namespaces").maps()) {
      require(
          pod,
          namespace.text(MigrationRequest.SLEEP).or(() -> Optional.of("1")),
          server
              .settings()
              .namespace(namespace.text("name").orElse(""))
              .flatMap(settings -> settings.get(MigrationRequest.SLEEP)));
    }
  }

  /**
   * Checks the levels of three log contexts. Only the first sink is checked, because the workloads
   * log only to the console. Without a sink in the spec, the level is {@code any info}.
   */
  private void requireLogLevels(StoredObject pod, List<JsonObject> sinks) {
    List<String> lines =
        sinks.isEmpty() ? List.of("any info") : sinks.getFirst().list("context").texts();
    for (String context : List.of("misc", "hb", "migrate")) {
      String level =
          lines.reversed().stream()
              .filter(line -> line.startsWith("any ") || line.startsWith(context + " "))
              .map(line -> line.substring(line.indexOf(' ') + 1))
              .findFirst()
              .orElse("critical");
      require(
          pod,
          Optional.of(context + ":" + level.toUpperCase(Locale.ROOT)),
          aerospike.info(pod.key(), "log/0/" + context));
    }
  }

  private void require(StoredObject pod, Optional<String> desired, Optional<String> has) {
    if (!has.equals(desired)) {
      violations.reportBlocking(this, pod.key() + " runs with " + has + ", expected " + desired);
    }
  }
}
