package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.status.NamespaceStatus;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.Optional;

/**
 * The usage of an Aerospike namespace.
 *
 * <p>A starting server can load deleted records that are still on its disk. The operator forecasts
 * their size from the last four fields, which {@link NamespaceStatus.DiskPeak} explains.
 */
record NamespaceStatusEntry(
    @JsonPropertyDescription(
            "Used percentage of the storage on the fullest node. Updated when it changes by 5 points.")
        int usedPercent,
    @JsonPropertyDescription("Used percentage at which writes stop.") int limitPercent,
    @JsonPropertyDescription("Size of the storage on the fullest Aerospike node, in bytes.")
        long totalBytes,
    @JsonPropertyDescription("Why the namespace rejects writes. Absent while it accepts them.")
        Optional<String> stopWrites,
    @JsonPropertyDescription("Names of the pods that reject writes.") List<String> stopWritesPods,
    @JsonPropertyDescription("Names of up to ten sets that have reached their quota.")
        List<String> fullSets,
    @JsonPropertyDescription("Why writes may soon be rejected. Absent while there is enough room.")
        Optional<String> warning,
    @JsonPropertyDescription(
            "Records in the cluster, without replicas. Updated with other fields, or when it changes by 10% and at least 1000.")
        long records,
    @JsonPropertyDescription("Partitions that the nodes have left to send or receive.")
        long migratingPartitions,
    @JsonPropertyDescription(
            "Whether deleted records would stay deleted if a pod crashed now, and if not, why. Absent without data files or devices.")
        Optional<String> deletesAfterCrash,
    @JsonPropertyDescription(
            "Most disk space that one copy of all records has occupied, in bytes. A "
                + "starting server can load deleted records from its disk, and this value limits "
                + "the estimate of their size.")
        Optional<Long> peakOccupiedBytes,
    @JsonPropertyDescription("Most disk space that was occupied on one node, in bytes.")
        Optional<Long> peakOccupiedNodeBytes,
    @JsonPropertyDescription(
            "Largest size of one copy of all records before some were removed, in bytes. "
                + "The operator compares it with the current size to estimate how much deleted "
                + "data a restart brings back.")
        Optional<Long> peakUsedBytes,
    @JsonPropertyDescription(
            "True after a truncation that was large or whose size is unknown. The forecast is then more cautious about record eviction.")
        Optional<Boolean> largeTruncation) {

  static NamespaceStatusEntry of(NamespaceStatus status) {
    return new NamespaceStatusEntry(
        status.usedPercent(),
        status.limitPercent(),
        status.totalBytes(),
        status.stopWrites().map(Reason::text),
        status.stopWritesPods(),
        status.fullSets(),
        status.warning().map(Reason::text),
        status.records(),
        status.migratingPartitions(),
        status.deletesAfterCrash(),
        Optional.of(status.diskPeak().copyBytes()).filter(bytes -> bytes != 0),
        Optional.of(status.diskPeak().nodeBytes()).filter(bytes -> bytes != 0),
        Optional.of(status.diskPeak().usedBytes()).filter(bytes -> bytes != 0),
        Optional.of(status.diskPeak().largeTruncation()).filter(Boolean::booleanValue));
  }

  NamespaceStatus toDomain() {
    return new NamespaceStatus(
        usedPercent,
        limitPercent,
        totalBytes,
        stopWrites.flatMap(Reason::of),
        stopWritesPods,
        fullSets,
        warning.flatMap(Reason::of),
        records,
        migratingPartitions,
        new NamespaceStatus.DiskPeak(
            peakOccupiedBytes.orElse(0L),
            peakOccupiedNodeBytes.orElse(0L),
            peakUsedBytes.orElse(0L),
            largeTruncation.orElse(false)),
        deletesAfterCrash);
  }
}
