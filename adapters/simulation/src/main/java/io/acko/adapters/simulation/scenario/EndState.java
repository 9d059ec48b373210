package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.ClusterStatus;
import java.util.List;

/** A comparable snapshot of the store, without versions, times and pod UIDs. */
final class EndState {
  private EndState() {}

  /** Returns one sorted line per object, excluding events. */
  static List<String> of(ObjectStore store) {
    return store.everything().stream()
        .filter(object -> !object.key().kind().equals(Kinds.EVENT))
        .map(EndState::line)
        .toList();
  }

  /**
   * Returns the hashes of the pod's spec and configuration. The StatefulSet revision cannot be
   * compared instead, because a pod that was reconfigured without a restart keeps its old revision.
   */
  private static String made(StoredObject pod) {
    return pod.annotation(ObjectNames.POD_SPEC_HASH).orElse("")
        + pod.annotation(ObjectNames.CONFIG_HASH).orElse("");
  }

  private static String line(StoredObject object) {
    String content =
        object.key().kind().equals(Kinds.POD)
            ? made(object) + object.pod().ready()
            : JsonPrinter.print(withoutVersions(object.written()));
    ClusterStatus status = object.clusterStatus();
    return object.key()
        + " "
        + content
        + " "
        + status.phase().map(Enum::name).orElse("")
        + status.health()
        + status.failedReconcileCount();
  }

  /** Removes the annotations whose value depends on a resourceVersion or a generation. */
  static JsonObject withoutVersions(JsonObject object) {
    JsonObject metadata = object.map("metadata");
    JsonObject annotations = metadata.map("annotations");
    JsonObject rest =
        annotations
            .without(ObjectNames.FENCED_VERSION)
            .without(ObjectNames.REAPPLIED_GENERATION)
            // The user's consent names one generation.
            .without(DataLossOverride.ANNOTATION);
    return metadata.get("annotations").isEmpty()
        ? object
        : object.with(
            "metadata",
            rest.isEmpty() ? metadata.without("annotations") : metadata.with("annotations", rest));
  }
}
