package io.acko.bootstrap.wiring;

import com.google.inject.AbstractModule;
import io.acko.adapters.cli.CliModule;
import io.acko.adapters.cli.command.ClusterConnector;
import io.acko.adapters.cli.install.Installer;
import io.acko.application.port.runtime.TimeSource;
import java.io.InputStream;
import java.util.Map;

/** Wires the CLI to the real adapters, and to the simulator if it is on the class path. */
public final class CommandLineModule extends AbstractModule {
  private static final String SIMULATOR =
      "/io/acko/adapters/simulation/operator/SimulationModule.class";

  private final Map<String, String> environment;
  private final InputStream input;
  private final TimeSource time;

  /**
   * @param environment the environment variables
   * @param input the standard input
   */
  public CommandLineModule(Map<String, String> environment, InputStream input, TimeSource time) {
    this.environment = Map.copyOf(environment);
    this.input = input;
    this.time = time;
  }

  @Override
  protected void configure() {
    install(new CliModule(environment, input, OperatorModule.VERSION));
    bind(TimeSource.class).toInstance(time);
    bind(ClusterConnector.class).toInstance(new KubernetesConnector(environment, time));
    bind(Installer.class).toInstance(new OperatorInstaller(time));
    if (CommandLineModule.class.getResource(SIMULATOR) != null) {
      install(new SimulatorModule(environment, input));
    }
  }
}
