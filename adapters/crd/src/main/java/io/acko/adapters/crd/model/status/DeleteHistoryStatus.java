package io.acko.adapters.crd.model.status;

import static io.acko.domain.json.ImmutableSortedMap.mapValues;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.adapters.crd.model.status.NamespaceHistoryStatus.StoreStatus;
import io.acko.domain.status.DeleteHistory;
import io.acko.domain.status.KnownDeletes;
import io.acko.domain.status.Truncation;
import io.acko.domain.status.TruncationReplay;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Where deleted records may still be stored. {@link DeleteHistory} has the details. */
record DeleteHistoryStatus(
    @JsonPropertyDescription("The Aerospike namespaces with known deletes, by name.")
        Map<String, KnownDeletesStatus> namespaces,
    @JsonPropertyDescription(
            "The starts that may have brought deleted records back, until you acknowledge them.")
        Optional<ReportStatus> report) {

  record KnownDeletesStatus(
      @JsonPropertyDescription("The storage that may have deleted records, by pod name.")
          Map<String, StoreStatus> stores,
      @JsonPropertyDescription(
              "What each server had counted when a pod started empty, by pod name.")
          Map<String, Long> counts,
      @JsonPropertyDescription("Pods whose running servers are outside the cluster that serves.")
          List<String> apartPods,
      @JsonPropertyDescription(
              "Time of the oldest truncation that was seen in effect, in milliseconds since 2010.")
          Optional<Long> oldestTruncation,
      @JsonPropertyDescription(
              "Pods that have started from old files, and have not joined the cluster yet.")
          List<String> startedPods,
      @JsonPropertyDescription("The truncations that the operator has yet to apply again.")
          List<TruncationStatus> pendingTruncations) {

    static KnownDeletesStatus of(KnownDeletes deletes) {
      TruncationReplay replay = deletes.replay();
      return new KnownDeletesStatus(
          mapValues(deletes.stores(), StoreStatus::of),
          deletes.counts(),
          deletes.apart(),
          replay.oldest(),
          replay.pods(),
          replay.pending().stream().map(TruncationStatus::of).toList());
    }

    KnownDeletes toDomain() {
      return new KnownDeletes(
          mapValues(stores, StoreStatus::toDomain),
          new TreeMap<>(counts),
          apartPods,
          new TruncationReplay(
              oldestTruncation,
              startedPods,
              pendingTruncations.stream().map(TruncationStatus::toDomain).toList()));
    }
  }

  record TruncationStatus(
      @JsonPropertyDescription("The Aerospike namespace.") String namespace,
      @JsonPropertyDescription("The set. Absent if the whole namespace was truncated.") String set,
      @JsonPropertyDescription("Older records are removed. The unit is milliseconds since 2010.")
          long time) {

    static TruncationStatus of(Truncation truncation) {
      return new TruncationStatus(truncation.namespace(), truncation.set(), truncation.time());
    }

    Truncation toDomain() {
      return new Truncation(namespace, set, time);
    }
  }

  record ReportStatus(
      @JsonPropertyDescription("The affected Aerospike namespaces.") List<String> namespaces,
      @JsonPropertyDescription("The pods that have started from old files.") List<String> pods,
      @JsonPropertyDescription("The value that acknowledges this report.") String id) {}

  /** Returns nothing if no delete is known. */
  static Optional<DeleteHistoryStatus> of(DeleteHistory history) {
    if (history.equals(DeleteHistory.NONE)) {
      return Optional.empty();
    }
    return Optional.of(
        new DeleteHistoryStatus(
            mapValues(history.namespaces(), KnownDeletesStatus::of),
            history.report().map(one -> new ReportStatus(one.namespaces(), one.pods(), one.id()))));
  }

  DeleteHistory toDomain() {
    return new DeleteHistory(
        mapValues(namespaces, KnownDeletesStatus::toDomain),
        report.map(one -> new DeleteHistory.Report(one.namespaces(), one.pods(), one.id())));
  }
}
