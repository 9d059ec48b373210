package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.oracle.OracleViolations;
import io.acko.adapters.simulation.oracle.TemporarySettingsOracle;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.pod.migration.MigrationTimes;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Shows that {@link TemporarySettingsOracle} finds a hold that ends too early. */
@SimulationTest
class UnlimitedHoldOracleTest {
  private final WhiteBoxCluster cluster = new WhiteBoxCluster(5, MeshSettings.fast());

  @Test
  void reportsAHoldThatEndsBeforeTheClusterIsComplete() {
    cluster.create().await(cluster.oracles().convergence()::isConverged);
    Mesh mesh = cluster.env().aerospike().mesh();
    OracleViolations violations = new OracleViolations(cluster.env().engine());
    // This oracle believes in an unlimited hold, while the pods of an empty cluster read 0.
    mesh.listen(new TemporarySettingsOracle(mesh, _ -> Optional.empty(), violations));
    Server server = mesh.running().getFirst();

    server
        .settings()
        .service()
        .set(MigrationRequest.INCOMING, MigrationRequest.holdUntil(4).value());
    mesh.settingChanged(server, MigrationRequest.INCOMING);
    cluster.advance(MigrationTimes.UNCONFIRMED_HOLD.multipliedBy(2));

    assertThat(violations.all())
        .singleElement()
        .asString()
        .contains("ends an unlimited hold with 3 of 4 nodes");
  }
}
