package io.acko.adapters.cli.install;

import io.acko.bootstrap.config.OperatorSettings;
import io.acko.bootstrap.config.Setting;
import io.acko.bootstrap.config.SettingOptions;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints the account that the operator runs under, with its rights. */
@Command(
    name = "role",
    description = "Print the operator's account and all it may do, for kubectl apply -f -.",
    mixinStandardHelpOptions = true)
public final class RoleCommand implements Callable<Integer> {
  public static final Set<Setting> SETTINGS =
      EnumSet.of(Setting.NAMESPACE, Setting.LEASE_NAMESPACE, Setting.WEBHOOK_NAME);

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() {
    OperatorSettings settings = OperatorSettings.read(SettingOptions.given(spec));
    spec.commandLine().getOut().print(new Manifest(settings).role());
    spec.commandLine().getOut().flush();
    return 0;
  }
}
