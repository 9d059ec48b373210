package io.acko.adapters.cli;

import com.google.inject.AbstractModule;
import com.google.inject.Key;
import com.google.inject.Provides;
import com.google.inject.multibindings.OptionalBinder;
import com.google.inject.name.Named;
import com.google.inject.name.Names;
import io.acko.adapters.cli.command.CliEnvironment;
import io.acko.adapters.cli.command.ClusterConnector;
import io.acko.adapters.cli.command.Commands;
import io.acko.adapters.cli.command.PlanSimulator;
import io.acko.adapters.cli.install.Installer;
import io.acko.application.port.runtime.TimeSource;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Provides the {@link Commands}. Requires a {@link ClusterConnector}, an {@link Installer} and a
 * {@link TimeSource}. A {@link PlanSimulator} and the {@link #SIMULATE} command are optional.
 */
public final class CliModule extends AbstractModule {
  /** The name under which another module can bind the {@code simulate} command. */
  public static final String SIMULATE = "simulate";

  private final Map<String, String> environment;
  private final InputStream input;
  private final String version;

  public CliModule(Map<String, String> environment, InputStream input, String version) {
    this.environment = Map.copyOf(environment);
    this.input = input;
    this.version = version;
  }

  @Override
  protected void configure() {
    OptionalBinder.newOptionalBinder(binder(), PlanSimulator.class);
    OptionalBinder.newOptionalBinder(
        binder(), new Key<Callable<Integer>>() {}.withAnnotation(Names.named(SIMULATE)));
  }

  @Provides
  Commands commands(
      ClusterConnector connector,
      Installer installer,
      TimeSource time,
      Optional<PlanSimulator> simulator,
      @Named(SIMULATE) Optional<Callable<Integer>> simulate) {
    return Commands.create(
        new CliEnvironment(environment, input, time, version, connector, simulator),
        installer,
        simulate);
  }
}
