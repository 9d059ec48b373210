package io.acko.bootstrap;

import com.google.inject.Module;
import io.acko.adapters.wiring.Injectors;
import io.acko.bootstrap.config.LogSetup;
import io.acko.bootstrap.config.OperatorSettings;
import io.acko.bootstrap.config.SettingOptions;
import io.acko.bootstrap.lifecycle.Operator;
import io.acko.bootstrap.lifecycle.SystemTimeSource;
import io.acko.bootstrap.wiring.OperatorModule;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Runs the operator until the process is terminated or loses leadership. */
@Command(
    name = "run",
    description = {
      "Run the operator.",
      "Every option can also be set with an environment variable. The option takes " + "precedence."
    },
    mixinStandardHelpOptions = true)
public final class RunCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  private final List<Module> overrides;

  RunCommand(List<Module> overrides) {
    this.overrides = List.copyOf(overrides);
  }

  @Override
  public Integer call() throws InterruptedException {
    OperatorSettings settings = OperatorSettings.read(SettingOptions.values(spec));
    LogSetup.apply(settings);
    CountDownLatch lost = new CountDownLatch(1);
    Operator operator =
        Injectors.wire(
            new OperatorModule(settings, Operator.newIdentity(), new SystemTimeSource()),
            overrides,
            Operator.class);
    Runtime.getRuntime().addShutdownHook(new Thread(operator::close, "acko-shutdown"));
    operator.start(lost::countDown);
    lost.await();
    spec.commandLine().getErr().println("acko: leadership lost, exiting");
    return 1;
  }
}
