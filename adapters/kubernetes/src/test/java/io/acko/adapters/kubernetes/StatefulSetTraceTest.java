package io.acko.adapters.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.testkit.apiclient.QueuedExecutor;
import io.acko.adapters.testkit.apiclient.SimulatedHttp;
import io.acko.adapters.testkit.apiserver.ApiRequestHandler;
import io.acko.adapters.testkit.apiserver.WatchStreams;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The simulated StatefulSet controller creates and deletes pods in the same order as the real one.
 */
@WithControlPlane(exclusive = true)
class StatefulSetTraceTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @AutoClose private final ApiContractEnvironment environment;

  StatefulSetTraceTest(ControlPlane controlPlane) {
    environment = new ApiContractEnvironment(controlPlane);
    environment.createNode();
  }

  @ParameterizedTest
  @EnumSource
  void podOrderMatchesRealController(StatefulSetScenario scenario) {
    List<String> real =
        new StatefulSetTrace(environment.api(), environment.namespace(), StatefulSetTraceTest::wait)
            .runScenario(scenario);
    assertThat(simulated(scenario)).isEqualTo(real);
  }

  private static void wait(Duration time) {
    try {
      Thread.sleep(time.toMillis());
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(stopped);
    }
  }

  private List<String> simulated(StatefulSetScenario scenario) {
    SimulationEngine virtual = new SimulationEngine(new Seed(7));
    SimulatedKubernetes kubernetes = SimulatedKubernetes.withoutNodes(virtual);
    KubernetesClient client =
        new SimulatedHttp(
                new ApiRequestHandler(
                    kubernetes.store(), StoreWriter.USER, ApiRequestHandler.WriteInterceptor.OPEN),
                new WatchStreams(virtual, kubernetes.store()),
                new QueuedExecutor())
            .client();
    RestClient api = new RestClient(client, TIMEOUT);
    return new StatefulSetTrace(api, environment.namespace(), virtual::run).runScenario(scenario);
  }
}
