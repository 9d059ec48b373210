package io.acko.bootstrap;

import io.acko.bootstrap.config.LogSetup;
import io.acko.bootstrap.config.OperatorSettings;
import io.acko.bootstrap.config.SettingOptions;
import io.acko.bootstrap.lifecycle.Operator;
import io.acko.bootstrap.lifecycle.SystemTimeSource;
import io.acko.bootstrap.wiring.Injectors;
import io.acko.bootstrap.wiring.OperatorModule;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Runs the operator until it is told to end or loses the lead. */
@Command(
    name = "run",
    description = {
      "Run the operator against the cluster of --kubeconfig, of KUBECONFIG, of ~/.kube/config, or"
          + " of the pod it runs in.",
      "Every setting is an option and an environment variable; the option wins."
    },
    mixinStandardHelpOptions = true)
public final class RunCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() throws InterruptedException {
    OperatorSettings settings = OperatorSettings.read(SettingOptions.given(spec));
    LogSetup.apply(settings);
    CountDownLatch lost = new CountDownLatch(1);
    Operator operator =
        Injectors.wire(
            new OperatorModule(settings, Operator.newIdentity(), new SystemTimeSource()),
            Operator.class);
    Runtime.getRuntime().addShutdownHook(new Thread(operator::close, "acko-shutdown"));
    operator.start(lost::countDown);
    lost.await();
    spec.commandLine().getErr().println("acko: another process may lead now, so this one ends");
    return 1;
  }
}
