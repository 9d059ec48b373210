package io.acko.application.pod.witness;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.domain.pod.StorageKind;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Writes the pod's data files to the disk once a second.
 *
 * <p>A server flushes its buffers once a second, but only into the page cache ({@code drv_ssd.c}).
 * Linux keeps them there for about 30 s, which a power failure of all machines would lose. The
 * server's setting {@code direct-files} needs a file system with {@code O_DIRECT}. The server opens
 * a raw device that way in any case.
 */
public final class FlushDataFiles implements PodTask<Boolean> {
  private static final Duration PERIOD = Duration.ofSeconds(1);

  private final PodPorts ports;
  private final List<String> files;
  private final Set<String> failing = new TreeSet<>();

  public FlushDataFiles(PodPorts ports) {
    this.ports = ports;
    this.files =
        ports.ownConf().storedNamespaces().stream()
            .flatMap(namespace -> namespace.paths().stream())
            .filter(path -> ports.storage().kind(path) != StorageKind.DEVICE)
            .toList();
  }

  @Override
  public Next<Boolean> step() {
    if (files.isEmpty()) {
      return new Done<>(true);
    }
    Duration next = ports.clock().elapsed().plus(PERIOD);
    for (String file : files) {
      if (ports.storage().flush(file)) {
        failing.remove(file);
      } else if (failing.add(file)) {
        ports.log().say("aerospike-agent: cannot write " + file + " to the disk; check its volume");
      }
    }
    Duration left = next.minus(ports.clock().elapsed());
    return new Wait<>(left.isPositive() ? left : Duration.ZERO);
  }
}
