package io.acko.adapters.testkit.apiserver;

import io.acko.adapters.simulation.kubernetes.PodState;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectNames;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Optional;

/** Converts a Kubernetes pod status to the state of a simulated pod. */
final class PodStatusParser {
  private static final String READY = "Ready";

  private PodStatusParser() {}

  /** Parses a status written by a kubelet. */
  static PodState read(PodState live, JsonObject status) {
    boolean running = status.text("phase").equals(Optional.of("Running"));
    boolean ready = running && isTrue(status, READY);
    return new PodState(
        live.node(),
        status.text("podIP").orElse(live.address()),
        running,
        ready,
        isTrue(status, ObjectNames.READINESS_GATE),
        ready,
        ready ? Optional.empty() : since(status),
        "");
  }

  static boolean isGateOpen(JsonObject status) {
    return isTrue(status, ObjectNames.READINESS_GATE);
  }

  private static Optional<Instant> since(JsonObject status) {
    return condition(status, READY)
        .flatMap(condition -> condition.text("lastTransitionTime"))
        .map(text -> OffsetDateTime.parse(text).toInstant());
  }

  private static boolean isTrue(JsonObject status, String type) {
    return condition(status, type)
        .filter(condition -> condition.text("status").equals(Optional.of("True")))
        .isPresent();
  }

  private static Optional<JsonObject> condition(JsonObject status, String type) {
    return status.list("conditions").maps().stream()
        .filter(condition -> condition.text("type").equals(Optional.of(type)))
        .findFirst();
  }
}
