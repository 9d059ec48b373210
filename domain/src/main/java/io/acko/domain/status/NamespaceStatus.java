package io.acko.domain.status;

import java.util.List;
import java.util.Optional;

/**
 * The usage of an Aerospike namespace on its fullest node.
 *
 * @param usedPercent follows the server in steps, so that client load causes no status writes
 * @param limitPercent the usage at which writes stop
 * @param totalBytes the size of the storage on that node
 * @param stopWrites why writes are rejected
 * @param stopWritesPods the pods that reject writes
 * @param fullSets the sets that have reached their quota
 * @param warning why writes may soon be rejected
 */
public record NamespaceStatus(
    int usedPercent,
    int limitPercent,
    long totalBytes,
    Optional<CapacityProblem> stopWrites,
    List<String> stopWritesPods,
    List<String> fullSets,
    Optional<CapacityProblem> warning) {
  public NamespaceStatus {
    stopWritesPods = List.copyOf(stopWritesPods);
    fullSets = List.copyOf(fullSets);
  }

  /** Describes the usage in one line. */
  public String summary() {
    return usedPercent
        + "% of "
        + (totalBytes >> 20)
        + " MiB used, limit "
        + limitPercent
        + "%"
        + stopWrites
            .map(cause -> ", stop-writes: " + cause.text())
            .or(() -> warning.map(one -> ", " + one.text()))
            .orElse("");
  }
}
