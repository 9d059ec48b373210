package io.acko.domain.aerospike.info;

import io.acko.domain.aerospike.diff.SetConfigCommand;
import io.acko.domain.aerospike.info.GetConfigContext.Service;
import io.acko.domain.failure.Reading;
import java.util.List;
import java.util.Optional;

/** Finds the typed command for a command text, or else one that accepts any response. */
final class CommandsByText {
  private CommandsByText() {}

  static InfoCommand<?> of(String text) {
    return own(text).orElseGet(() -> new InfoCommand<>(text, Reading.Known::new));
  }

  /** Returns whether the operator has a typed command with this text. */
  static boolean isTyped(String text) {
    return own(text).isPresent();
  }

  private static Optional<InfoCommand<?>> own(String text) {
    String name = text.split("[:/]", 2)[0];
    return switch (name) {
      case "build" -> Optional.of(IdentityInfoCommands.BUILD);

      case "node" -> Optional.of(IdentityInfoCommands.NODE);
      case "cluster-name" -> Optional.of(IdentityInfoCommands.CLUSTER_NAME);
      case "namespaces" -> Optional.of(IdentityInfoCommands.NAMESPACES);

      case "service-clear-std" -> Optional.of(PeerInfoCommands.SERVICE_CLEAR_STD);
      case "services-alumni-reset" -> Optional.of(PeerInfoCommands.SERVICES_ALUMNI_RESET);
      case "statistics" -> Optional.of(ClusterInfoCommands.STATISTICS);
      case "partition-generation" -> Optional.of(ClusterInfoCommands.PARTITION_GENERATION);
      case "recluster" -> Optional.of(ClusterInfoCommands.RECLUSTER);
      case "cluster-stable",
          "namespace",
          "get-config",
          "set-config",
          "log-set",
          "set-log",
          "tip-clear" ->
          withParameters(name, text);
      default -> Optional.empty();
    };
  }

  private static Optional<InfoCommand<?>> withParameters(String name, String text) {
    return switch (name) {
      case "cluster-stable" -> Optional.of(ClusterInfoCommands.clusterStable(3));
      case "namespace" -> Optional.of(ClusterInfoCommands.namespace("test"));
      case "get-config" -> Optional.of(ConfigInfoCommands.getConfig(new Service()));
      case "set-config", "log-set", "set-log" ->
          Optional.of(ConfigInfoCommands.change(new SetConfigCommand(text)));
      case "tip-clear" -> Optional.of(PeerInfoCommands.tipClear(List.of()));

      default -> throw new IllegalArgumentException(text);
    };
  }
}
