package io.acko.bootstrap.wiring;

import io.acko.adapters.cli.command.CliServices;
import io.acko.adapters.cli.command.ClusterConnector;
import io.acko.adapters.kubernetes.client.KubernetesSettings;
import io.acko.adapters.wiring.Injectors;
import io.acko.application.port.runtime.TimeSource;
import io.acko.bootstrap.config.EnvironmentSettings;
import io.acko.bootstrap.config.OperatorSettings;
import io.acko.bootstrap.config.Setting;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Connects the CLI to an API server, with the same connection settings as the operator. */
final class KubernetesConnector implements ClusterConnector {
  private static final Set<Setting> SHARED =
      EnumSet.of(Setting.KUBECONFIG, Setting.REQUEST_TIMEOUT);

  private final Map<String, String> environment;
  private final TimeSource time;

  KubernetesConnector(Map<String, String> environment, TimeSource time) {
    this.environment = environment;
    this.time = time;
  }

  @Override
  public CliServices connect(Optional<String> kubeconfig, Optional<String> context) {
    OperatorSettings settings = settings(kubeconfig);
    // KubernetesSettings requires Lease settings, but the CLI takes no part in leader election.
    var lease = KubernetesSettings.LeaseSettings.defaults("default", "acko_" + UUID.randomUUID());
    KubernetesSettings kubernetes =
        KubernetesSettings.defaults(settings.kubeconfig(), lease, OperatorModule.VERSION)
            .with(context, settings.requestTimeout());
    return Injectors.wire(new CliServicesModule(kubernetes, time), CliServices.class);
  }

  @Override
  public boolean isConfigured(Optional<String> kubeconfig) {
    return KubernetesSettings.isConfigured(settings(kubeconfig).kubeconfig(), environment);
  }

  private OperatorSettings settings(Optional<String> kubeconfig) {
    Map<Setting, String> given = new EnumMap<>(Setting.class);
    given.putAll(EnvironmentSettings.read(environment));
    given.keySet().retainAll(SHARED);
    kubeconfig.ifPresent(file -> given.put(Setting.KUBECONFIG, file));
    return OperatorSettings.read(given);
  }
}
