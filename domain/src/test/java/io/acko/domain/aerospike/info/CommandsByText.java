package io.acko.domain.aerospike.info;

import io.acko.domain.aerospike.info.GetConfigContext.Service;
import io.acko.domain.failure.Reading;
import java.util.List;
import java.util.Optional;

/** Finds the typed command for a command text, or else one that accepts any response. */
final class CommandsByText {
  private CommandsByText() {}

  static InfoCommand<?> of(String text) {
    return own(text).orElseGet(() -> new InfoCommand<>(InfoText.of(text), Reading.Known::new));
  }

  /** Returns whether the operator has a typed command with this text. */
  static boolean isTyped(String text) {
    return own(text).isPresent();
  }

  private static Optional<InfoCommand<?>> own(String text) {
    String name = text.split("[:/]", 2)[0];
    return switch (name) {
      case "build" -> Optional.of(InfoCommands.BUILD);

      case "node" -> Optional.of(InfoCommands.NODE);
      case "cluster-name" -> Optional.of(InfoCommands.CLUSTER_NAME);
      case "namespaces" -> Optional.of(InfoCommands.NAMESPACES);

      case "service-clear-std" -> Optional.of(InfoCommands.SERVICE_CLEAR_STD);
      case "services-alumni-reset" -> Optional.of(InfoCommands.SERVICES_ALUMNI_RESET);
      case "statistics" -> Optional.of(InfoCommands.STATISTICS);
      case "partition-generation" -> Optional.of(InfoCommands.PARTITION_GENERATION);
      case "recluster" -> Optional.of(InfoCommands.RECLUSTER);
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
      case "cluster-stable" -> Optional.of(InfoCommands.clusterStable(3));
      case "namespace" -> Optional.of(InfoCommands.namespace("test"));
      case "get-config" -> Optional.of(InfoCommands.getConfig(new Service()));
      case "set-config", "log-set", "set-log" ->
          Optional.of(InfoCommands.change(new SetConfigCommand(InfoText.of(text))));
      case "tip-clear" -> Optional.of(InfoCommands.tipClear(List.of()));

      default -> throw new IllegalArgumentException(text);
    };
  }
}
