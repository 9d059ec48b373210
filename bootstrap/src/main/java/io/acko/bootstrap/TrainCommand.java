package io.acko.bootstrap;

import io.acko.adapters.simulation.wire.door.TrainingGround;
import io.acko.bootstrap.life.Operator;
import io.acko.bootstrap.life.SystemTimekeeper;
import io.acko.bootstrap.life.TlsWarmUp;
import io.acko.bootstrap.profile.OperatorModule;
import io.acko.bootstrap.settings.OperatorSettings;
import io.acko.bootstrap.settings.Setting;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Runs the operator once against a played API server, for a virtual machine that takes notes. */
@Command(
    name = "train",
    description = {
      "Make the cache of loaded classes that halves the time of a start. It runs the operator once"
          + " against a played API server on this machine.",
      "The launcher keeps what Java notes meanwhile (-XX:AOTCacheOutput) in its own folder, or in"
          + " the file that ACKO_AOT_CACHE names."
    },
    mixinStandardHelpOptions = true)
final class TrainCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() {
    TlsWarmUp.begin();
    LogSetup.apply(OperatorSettings.read(Map.of(Setting.LOG_LEVEL, "error")));
    try (TrainingGround ground = TrainingGround.open()) {
      OperatorSettings settings =
          OperatorSettings.read(
              Map.of(
                  Setting.KUBECONFIG,
                  ground.kubeconfig().toString(),
                  Setting.NAMESPACE,
                  TrainingGround.NAMESPACE,
                  Setting.LEASE_NAMESPACE,
                  TrainingGround.NAMESPACE,
                  Setting.TELEMETRY_PORT,
                  "0",
                  Setting.LOG_LEVEL,
                  "error"));
      try (Operator operator =
          Main.wire(
              new OperatorModule(settings, RunCommand.identity(), new SystemTimekeeper()),
              Operator.class)) {
        operator.start(() -> {});
        ground.awaitPods();
        // A watch without a web socket that is closed here trips over itself in the HTTP client.
        Thread.setDefaultUncaughtExceptionHandler((_, _) -> {});
      }
    }
    spec.commandLine().getErr().println("acko: the operator has run once, as it does in earnest");
    return 0;
  }
}
