package io.acko.bootstrap.wiring;

import com.google.inject.Module;
import com.google.inject.util.Modules;
import io.acko.adapters.cli.install.Installer;
import io.acko.adapters.observability.metrics.MonitoringAssets;
import io.acko.adapters.wiring.Injectors;
import io.acko.application.port.runtime.LeaderStatus;
import io.acko.application.port.runtime.TimeSource;
import io.acko.bootstrap.config.LogSetup;
import io.acko.bootstrap.config.OperatorSettings;
import io.acko.bootstrap.config.Setting;
import io.acko.bootstrap.config.SettingOptions;
import io.acko.bootstrap.lifecycle.Operator;
import io.acko.bootstrap.lifecycle.WebhookInstallation;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;

/** Gives the CLI's installation commands the operator's settings and adapters. */
final class OperatorInstaller implements Installer {
  private final TimeSource time;

  OperatorInstaller(TimeSource time) {
    this.time = time;
  }

  @Override
  public Settings settings(CommandSpec command) {
    return forManifests(OperatorSettings.read(SettingOptions.values(command)));
  }

  @Override
  public Settings webhookSettings(CommandSpec command) {
    return forManifests(withWebhook(command));
  }

  @Override
  public String alerts(String name, String namespace) {
    return MonitoringAssets.alerts(name, namespace);
  }

  @Override
  public String dashboard() {
    return MonitoringAssets.dashboard();
  }

  @Override
  public Result installWebhook(CommandSpec command, String manifests) {
    OperatorSettings settings = withWebhook(command);
    LogSetup.apply(settings);
    // The installer writes without holding the Lease. Every write has a precondition, so it cannot
    // overwrite a running operator's changes.
    Module module =
        Modules.override(new OperatorModule(settings, Operator.newIdentity(), time))
            .with(
                binder -> binder.bind(LeaderStatus.class).toInstance(() -> true),
                binder -> binder.bind(WebhookInstallation.class));
    try (WebhookInstallation installation = Injectors.wire(module, WebhookInstallation.class)) {
      return installation.run(
          manifests, settings.webhook().mode() == OperatorSettings.WebhookMode.SELF_MANAGED);
    }
  }

  private static OperatorSettings withWebhook(CommandSpec command) {
    Map<Setting, String> given = SettingOptions.values(command);
    given.putIfAbsent(Setting.WEBHOOK, "self-managed");
    given.put(Setting.TELEMETRY_PORT, "0");
    return OperatorSettings.read(given);
  }

  private static Settings forManifests(OperatorSettings settings) {
    return new Settings(
        settings.webhook().name(),
        settings.lease().namespace(),
        settings.namespaces(),
        settings.webhook().port(),
        settings.webhook().url());
  }
}
