package io.acko.adapters.cli.install;

import io.acko.adapters.observability.WatchFiles;
import io.acko.bootstrap.config.OperatorSettings;
import io.acko.bootstrap.config.Setting;
import io.acko.bootstrap.config.SettingOptions;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints what Prometheus is to warn of. */
@Command(
    name = "alerts",
    description =
        "Print what Prometheus is to warn of, as a PrometheusRule for kubectl apply -f -.",
    mixinStandardHelpOptions = true)
public final class AlertsCommand implements Callable<Integer> {
  public static final Set<Setting> SETTINGS = EnumSet.of(Setting.LEASE_NAMESPACE, Setting.WEBHOOK_NAME);

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() {
    OperatorSettings settings = OperatorSettings.read(SettingOptions.given(spec));
    spec.commandLine()
        .getOut()
        .print(WatchFiles.alerts(settings.webhook().name(), settings.lease().namespace()));
    spec.commandLine().getOut().flush();
    return 0;
  }
}
