package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.observation.StatusBackup;
import io.acko.domain.plan.Manifest;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.ClusterStatus;
import java.util.List;

/** A comparable snapshot without UIDs, versions, times, PVCs and events. */
final class ClusterSnapshot {
  private static final List<String> LEFT_OUT = List.of(Kinds.EVENT, Kinds.PVC);

  private ClusterSnapshot() {}

  static List<String> of(SimulationEnvironment env) {
    return env.kubernetes().store().everything().stream()
        .filter(object -> !LEFT_OUT.contains(object.key().kind()))
        .map(ClusterSnapshot::line)
        .toList();
  }

  /** Describes the first difference. */
  static String difference(List<String> one, List<String> other) {
    String before = String.join("\n", one);
    String after = String.join("\n", other);
    int at = 0;
    while (at < before.length() && at < after.length() && before.charAt(at) == after.charAt(at)) {
      at++;
    }
    return part(before, at) + " became " + part(after, at);
  }

  private static String part(String text, int at) {
    return text.substring(Math.max(0, at - 60), Math.min(text.length(), at + 100));
  }

  private static String line(StoredObject object) {
    String content =
        object.key().kind().equals(Kinds.POD)
            ? hashes(object) + object.pod().ready()
            : JsonPrinter.print(EndState.withoutVersions(withoutEmptied(object)));
    return object.key() + " " + content + " " + status(object.clusterStatus());
  }

  /** Compares hashes, since a pod moved off a blocked node keeps a different revision. */
  private static String hashes(StoredObject pod) {
    return pod.annotation(ObjectNames.CONFIG_HASH).orElse("")
        + pod.annotation(ObjectNames.POD_SPEC_HASH).orElse("");
  }

  /** Ignores empty annotation maps and finalizers, which remain after a revert. */
  private static JsonObject withoutEmptied(StoredObject object) {
    JsonObject written = withoutTemplateCopy(object);
    JsonObject metadata = written.map("metadata").without("finalizers");
    return metadata.map("annotations").isEmpty()
        ? written.with("metadata", metadata.without("annotations"))
        : written.with("metadata", metadata);
  }

  /** A ConfigMap's copy of the template snapshot belongs to the status, and has a time. */
  static JsonObject withoutTemplateCopy(StoredObject object) {
    JsonObject annotations = object.metadata().map("annotations");
    JsonObject rest = annotations.without(StatusBackup.TEMPLATE).without(Manifest.DIGEST);
    return annotations.get(StatusBackup.TEMPLATE).isEmpty()
        ? object.written()
        : object.written().with("metadata", object.metadata().with("annotations", rest));
  }

  private static String status(ClusterStatus status) {
    List<String> conditions =
        status.conditions().entrySet().stream()
            .map(
                entry ->
                    entry.getKey()
                        + "="
                        + entry.getValue().status()
                        + entry.getValue().reason()
                        + entry.getValue().message())
            .toList();
    return status.phase().map(Enum::name).orElse("")
        + status.phaseReason()
        + status.health()
        + status.failedReconcileCount()
        + status.lastReconcileError()
        + status.appliedSpec().map(JsonPrinter::print).orElse("")
        + status.aerospikeConfig().map(JsonPrinter::print).orElse("")
        + status.pods().keySet()
        + status.templateSnapshot().map(copy -> copy.name() + copy.spec() + copy.synced())
        + conditions;
  }
}
