package io.acko.adapters.simulation.scenario.script;

import io.acko.adapters.simulation.aerospike.client.AcknowledgedWrites.AuditResult;
import io.acko.adapters.simulation.aerospike.client.SimulatedClient;
import java.util.List;
import java.util.Optional;

/** Verifies that every acknowledged write can be read back. */
final class WriteAudit {
  private WriteAudit() {}

  /** Describes the missing records of a namespace, if any. */
  static Optional<String> of(String namespace, SimulatedClient client) {
    List<AuditResult> wrong =
        client.audit().stream().filter(result -> !(result instanceof AuditResult.Kept)).toList();
    if (client.acknowledged() == 0) {
      return Optional.of("no write was acknowledged in namespace " + namespace);
    }
    return wrong.isEmpty()
        ? Optional.empty()
        : Optional.of(
            wrong.size()
                + " of "
                + client.acknowledged()
                + " acknowledged records in namespace "
                + namespace
                + (wrong.stream().allMatch(AuditResult.Unknown.class::isInstance)
                    ? " cannot be read back"
                    : " are missing")
                + ", for example "
                + text(wrong.getFirst()));
  }

  private static String text(AuditResult result) {
    return switch (result) {
      case AuditResult.Kept(String key) -> key;
      case AuditResult.Lost(String key, String acknowledged, Optional<String> found) ->
          key
              + ": "
              + acknowledged
              + " was acknowledged, "
              + found.map(other -> other + " was found").orElse("no record was found");
      case AuditResult.Unknown(String key, String why) -> key + ": " + why;
    };
  }
}
