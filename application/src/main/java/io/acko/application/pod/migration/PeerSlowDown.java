package io.acko.application.pod.migration;

import io.acko.application.pod.PodPorts;
import io.acko.application.port.pod.PodNetwork;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.pod.migration.MigrationSetting;
import io.acko.domain.pod.migration.ServiceSettings;
import java.time.Duration;
import java.util.function.Supplier;

/** Asks each other Aerospike node that migrates at a higher speed to return to its own speed. */
final class PeerSlowDown {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private PeerSlowDown() {}

  /** Sends the requests once. A node that misses its request keeps the speed for its usual time. */
  static void request(PodPorts ports) {
    ports
        .network()
        .inParallel(
            ports.peers().stream()
                .<Supplier<Boolean>>map(host -> () -> request(ports, host))
                .toList());
  }

  private static boolean request(PodPorts ports, String host) {
    try (PodNetwork.Connection connection =
        ports.network().connect(ports.pod().serverOn(host), TIMEOUT)) {
      ServerSettings peer = new ServerSettings(connection, () -> TIMEOUT);
      return peer.service().filter(ServiceSettings::requestsSpeed).isPresent()
          && peer.set(MigrationSetting.LIMIT, MigrationRequest.RESTORE.value());
    }
  }
}
