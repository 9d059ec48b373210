package io.acko.bootstrap.config;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Exposes settings as command options, with environment variables as the fallback. */
public final class SettingOptions {
  private SettingOptions() {}

  private static Set<Setting> settingsOf(String command) {
    return switch (command) {
      case "run" -> EnumSet.allOf(Setting.class);
      case "rbac" -> EnumSet.of(Setting.NAMESPACE, Setting.LEASE_NAMESPACE, Setting.WEBHOOK_NAME);
      case "alerts" -> EnumSet.of(Setting.LEASE_NAMESPACE, Setting.WEBHOOK_NAME);
      case "webhook" ->
          EnumSet.of(
              Setting.KUBECONFIG,
              Setting.NAMESPACE,
              Setting.LEASE_NAMESPACE,
              Setting.WEBHOOK,
              Setting.WEBHOOK_PORT,
              Setting.WEBHOOK_NAME,
              Setting.WEBHOOK_CERTIFICATES,
              Setting.WEBHOOK_URL);
      default -> Set.of();
    };
  }

  /** Adds an option for each setting that a command reads. */
  public static void declare(CommandSpec command) {
    for (Setting setting : settingsOf(command.name())) {
      String standard =
          setting.defaultValue().isEmpty() ? "" : " (default: " + setting.defaultValue() + ")";
      command.addOption(
          OptionSpec.builder(setting.option())
              .paramLabel(setting.valueLabel())
              .type(String.class)
              .description(setting.help() + standard + "; " + setting.variable())
              .build());
    }
  }

  /** Returns the settings specified by options or environment variables. */
  public static Map<Setting, String> values(CommandSpec command) {
    Map<Setting, String> given = new EnumMap<>(Setting.class);
    given.putAll(EnvironmentSettings.read(System.getenv()));
    for (Setting setting : Setting.values()) {
      Optional.ofNullable(command.findOption(setting.option()))
          .map(option -> option.<String>getValue())
          .ifPresent(value -> given.put(setting, value));
    }
    return given;
  }
}
