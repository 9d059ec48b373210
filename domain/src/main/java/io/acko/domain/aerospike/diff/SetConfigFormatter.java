package io.acko.domain.aerospike.diff;

import java.util.Optional;

/** Builds the {@code set-config} command for a parameter (8.1.2). */
final class SetConfigFormatter {
  private static final String NAMESPACE = "namespace";
  private static final String SET = "namespace/set";
  private static final String GEO = "namespace/geo2dsphere-within";

  private SetConfigFormatter() {}

  /**
   * Returns the command; empty if the value or a name contains a separator of the info protocol.
   */
  static Optional<SetConfigCommand> of(ParameterKey key, String value) {
    return prefix(key.section())
        .map(prefix -> "set-config:context=" + prefix + key.name() + "=" + value)
        .filter(text -> isOneCommand(key, value))
        .map(SetConfigCommand::new);
  }

  private static Optional<String> prefix(SectionPath sectionPath) {
    String namespace = NAMESPACE + ";namespace=" + sectionPath.label(NAMESPACE) + ";";
    return switch (sectionPath.context()) {
      case "service" -> Optional.of("service;");
      case "network/heartbeat" -> Optional.of("network;heartbeat.");
      case "network/fabric" -> Optional.of("network;fabric.");
      case NAMESPACE -> Optional.of(namespace);
      case SET -> Optional.of(namespace + "set=" + sectionPath.label("set") + ";");
      case GEO -> Optional.of(namespace + "geo2dsphere-within-");
      default ->
          sectionPath.context().startsWith("namespace/storage-engine-")
              ? Optional.of(namespace)
              : Optional.empty();
    };
  }

  private static boolean isOneCommand(ParameterKey key, String value) {
    String words = value + key.section().label(NAMESPACE) + key.section().label("set");
    return !value.isEmpty() && words.chars().noneMatch(c -> ";:=\n\t ".indexOf(c) >= 0);
  }
}
