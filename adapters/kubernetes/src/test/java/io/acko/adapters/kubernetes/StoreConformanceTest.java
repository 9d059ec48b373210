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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The simulated store responds like a real API server to random request sequences. */
@WithControlPlane(exclusive = true)
class StoreConformanceTest {
  private static final int CALLS = Integer.getInteger("conformance.calls", 150);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @AutoClose private final ApiContractEnvironment environment;

  StoreConformanceTest(ControlPlane controlPlane) {
    environment = new ApiContractEnvironment(controlPlane);
    environment.createNode();
  }

  static List<Long> seeds() {
    return Optional.ofNullable(Long.getLong("seed")).map(List::of).orElse(List.of(1L, 2L, 3L, 4L));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void responsesMatchRealApiServer(long seed) {
    ApiServerUnderTest real = new ApiServerUnderTest(environment.api(), environment.namespace());
    ApiServerUnderTest simulated = simulated(environment.namespace());
    SplittableRandom random = new SplittableRandom(seed);
    List<ApiCall> asked = new ArrayList<>();
    List<String> differences = new ArrayList<>();
    for (int drawn = 0; drawn < CALLS; drawn++) {
      ApiCall call = ApiCall.draw(random);
      if (asked.stream().noneMatch(other -> other.hasDiverged() && other.hasSameTarget(call))) {
        ApiServerUnderTest.Result desired = real.ask(call);
        ApiServerUnderTest.Result found = simulated.ask(call);
        boolean same = desired.equals(found);
        asked.add(same ? call : call.diverged());
        if (!same) {
          differences.add(reported(asked, desired, found));
        }
      }
    }
    assertThat(differences).as("-Dseed=" + seed).isEmpty();
  }

  /** Describes the requests to the last object and both results. */
  private static String reported(
      List<ApiCall> asked, ApiServerUnderTest.Result desired, ApiServerUnderTest.Result found) {
    return asked.stream()
            .filter(call -> call.hasSameTarget(asked.getLast()))
            .map(ApiCall::toString)
            .collect(Collectors.joining("\n"))
        + "\nreal:      "
        + desired
        + "\nsimulated: "
        + found;
  }

  private static ApiServerUnderTest simulated(String namespace) {
    SimulationEngine engine = new SimulationEngine(new Seed(7));
    SimulatedKubernetes kubernetes = SimulatedKubernetes.withoutControllers(engine);
    KubernetesClient client =
        new SimulatedHttp(
                new ApiRequestHandler(
                    kubernetes.store(), StoreWriter.USER, ApiRequestHandler.WriteInterceptor.OPEN),
                new WatchStreams(engine, kubernetes.store()),
                new QueuedExecutor())
            .client();
    RestClient api = new RestClient(client, TIMEOUT);
    return new ApiServerUnderTest(api, namespace);
  }
}
