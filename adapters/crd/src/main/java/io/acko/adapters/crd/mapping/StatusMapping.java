package io.acko.adapters.crd.mapping;

import io.acko.adapters.crd.model.status.AerospikeClusterStatus;
import io.acko.domain.cluster.Uid;
import io.acko.domain.document.ListValue;
import io.acko.domain.document.MapValue;
import io.acko.domain.document.Value;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.MigrationStatus;
import io.acko.domain.status.Phase;
import io.acko.domain.status.PodRestart;
import io.acko.domain.status.PodStatus;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads and writes the status of a cluster. Reading never fails, whatever is stored. */
public final class StatusMapping {
  private StatusMapping() {}

  /** The status in the form it is stored, as a document. */
  public static MapValue write(ClusterStatus status) {
    return MapValue.build()
        .put("phase", status.phase().map(phase -> Value.of(phase.text())))
        .put("phaseReason", Fields.unlessEmpty(status.phaseReason()))
        .put("size", status.size())
        .put("health", Fields.unlessEmpty(status.health()))
        .putUnlessEmpty(
            "conditions", status.conditionList().stream().map(ConditionMapping::write).toList())
        .putUnlessEmpty("pods", writtenPods(status.pods()))
        .put("observedGeneration", status.observedGeneration())
        .put("selector", Fields.unlessEmpty(status.selector()))
        .put("aerospikeConfig", status.aerospikeConfig())
        .put("appliedSpec", status.appliedSpec())
        .put("operatorVersion", Fields.unlessEmpty(status.operatorVersion()))
        .put("lastReconcileTime", Fields.written(status.lastReconcileTime()))
        .put("aerospikeClusterSize", status.aerospikeClusterSize().map(Value::of))
        .put("migrationStatus", status.migration().map(StatusMapping::written))
        .put("failedReconcileCount", status.failedReconcileCount())
        .put("lastReconcileError", Fields.unlessEmpty(status.lastReconcileError()))
        .put("circuitBreaker", BreakerMapping.write(status.breaker()))
        .putUnlessEmpty("pendingRestartPods", ListValue.ofTexts(status.pendingRestartPods()))
        .put("templateSnapshot", status.templateSnapshot().map(TemplateSnapshotMapping::write))
        .put("seedsEndpoint", status.seedsEndpoint().map(Value::of))
        .put("operationStatus", status.ledger().operation().map(OperationMapping::write))
        .putUnlessEmpty("disruption", LedgerMapping.write(status.ledger()))
        .putUnlessEmpty("restarts", status.restarts().stream().map(StatusMapping::written).toList())
        .build();
  }

  /** The status in the form it is stored, as the wire type. */
  public static AerospikeClusterStatus toWire(ClusterStatus status) {
    return JsonConverter.toModel(write(status), AerospikeClusterStatus.class);
  }

  /** What a stored status tells. */
  public static ClusterStatus read(MapValue status) {
    return ClusterStatus.builder()
        .phase(Phase.of(Fields.text(status, "phase")))
        .phaseReason(Fields.text(status, "phaseReason"))
        .size(Fields.count(status, "size"))
        .health(Fields.text(status, "health"))
        .conditions(conditions(status.list("conditions")))
        .pods(pods(status.map("pods")))
        .observedGeneration(Fields.whole(status, "observedGeneration").orElse(0L))
        .selector(Fields.text(status, "selector"))
        .aerospikeConfig(Fields.map(status, "aerospikeConfig"))
        .appliedSpec(Fields.map(status, "appliedSpec"))
        .operatorVersion(Fields.text(status, "operatorVersion"))
        .lastReconcileTime(Fields.time(status, "lastReconcileTime"))
        .aerospikeClusterSize(status.get("aerospikeClusterSize").flatMap(Value::asInteger))
        .migration(Fields.map(status, "migrationStatus").flatMap(StatusMapping::migration))
        .failedReconcileCount(Fields.count(status, "failedReconcileCount"))
        .lastReconcileError(Fields.text(status, "lastReconcileError"))
        .breaker(BreakerMapping.read(status.map("circuitBreaker")))
        .pendingRestartPods(status.list("pendingRestartPods").texts())
        .ledger(
            LedgerMapping.read(status.map("disruption"))
                .withOperation(OperationMapping.read(status.map("operationStatus"))))
        .templateSnapshot(TemplateSnapshotMapping.read(status.map("templateSnapshot")))
        .seedsEndpoint(status.text("seedsEndpoint"))
        .restarts(status.list("restarts").maps().stream().map(StatusMapping::restart).toList())
        .build();
  }

  /** What a stored status tells. */
  public static ClusterStatus read(AerospikeClusterStatus status) {
    return read(JsonConverter.fromModel(status));
  }

  private static SortedMap<ConditionType, Condition> conditions(ListValue list) {
    SortedMap<ConditionType, Condition> conditions = new TreeMap<>();
    list.maps().stream()
        .flatMap(condition -> ConditionMapping.read(condition).stream())
        .forEach(condition -> conditions.put(condition.type(), condition));
    return conditions;
  }

  private static SortedMap<String, PodStatus> pods(MapValue map) {
    SortedMap<String, PodStatus> pods = new TreeMap<>();
    map.entries().forEach((name, pod) -> pods.put(name, PodStatusMapping.read(pod.asMap())));
    return pods;
  }

  private static MapValue writtenPods(SortedMap<String, PodStatus> pods) {
    var map = MapValue.build();
    pods.forEach((name, pod) -> map.put(name, PodStatusMapping.write(pod)));
    return map.build();
  }

  private static PodRestart restart(MapValue restart) {
    return new PodRestart(
        Fields.time(restart, "time").orElse(Instant.EPOCH),
        Fields.text(restart, "pod"),
        new Uid(Fields.text(restart, "uid")),
        Fields.text(restart, "cause"));
  }

  private static MapValue written(PodRestart restart) {
    return MapValue.build()
        .put("time", restart.at().toString())
        .put("pod", Fields.unlessEmpty(restart.pod()))
        .put("uid", Fields.unlessEmpty(restart.uid().text()))
        .put("cause", Fields.unlessEmpty(restart.cause()))
        .build();
  }

  private static Optional<MigrationStatus> migration(MapValue migration) {
    return Fields.whole(migration, "remainingPartitions")
        .map(
            remaining ->
                new MigrationStatus(
                    Fields.isTrue(migration, "inProgress"),
                    remaining,
                    Fields.time(migration, "lastChecked").orElse(Instant.EPOCH)));
  }

  private static MapValue written(MigrationStatus migration) {
    return MapValue.build()
        .put("inProgress", migration.inProgress())
        .put("remainingPartitions", migration.remainingPartitions())
        .put("lastChecked", migration.lastChecked().toString())
        .build();
  }
}
