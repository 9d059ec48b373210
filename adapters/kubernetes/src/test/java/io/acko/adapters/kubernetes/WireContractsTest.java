package io.acko.adapters.kubernetes;

import io.acko.adapters.contracts.ClusterEditorContract;
import io.acko.adapters.contracts.ClusterReaderContract;
import io.acko.adapters.contracts.ContractEnvironment;
import io.acko.adapters.contracts.EventRecorderContract;
import io.acko.adapters.contracts.ForceRetryRequesterContract;
import io.acko.adapters.contracts.RecordedEvent;
import io.acko.adapters.contracts.ResourceWriterContract;
import io.acko.adapters.contracts.StatusWriterContract;
import io.acko.adapters.contracts.UnwatchedResourceReaderContract;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.UncachedReader;
import io.acko.adapters.kubernetes.read.KubernetesClusterReader;
import io.acko.adapters.kubernetes.read.KubernetesUnwatchedResourceReader;
import io.acko.adapters.kubernetes.write.KubernetesClusterEditor;
import io.acko.adapters.kubernetes.write.KubernetesEventRecorder;
import io.acko.adapters.kubernetes.write.KubernetesForceRetryRequester;
import io.acko.adapters.kubernetes.write.KubernetesResourceWriter;
import io.acko.adapters.kubernetes.write.KubernetesStatusWriter;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.adapters.testkit.apiclient.QueuedExecutor;
import io.acko.adapters.testkit.apiclient.SimulatedHttp;
import io.acko.adapters.testkit.apiserver.ApiRequestHandler;
import io.acko.adapters.testkit.apiserver.WatchStreams;
import io.acko.application.port.kubernetes.ClusterEditor;
import io.acko.application.port.kubernetes.ClusterReader;
import io.acko.application.port.kubernetes.EventRecorder;
import io.acko.application.port.kubernetes.ForceRetryRequester;
import io.acko.application.port.kubernetes.ResourceWriter;
import io.acko.application.port.kubernetes.StatusWriter;
import io.acko.application.port.kubernetes.UnwatchedResourceReader;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Nested;

/** Runs the port contracts on the real adapter against the simulated API server. */
class WireContractsTest {
  private static final KubernetesFailureMapper MAPPER = new KubernetesFailureMapper();

  /** Returns a simulated API server whose clock advances with each request. */
  private static ApiContractEnvironment simulated() {
    SimulationEngine engine = new SimulationEngine(new Seed(11));
    SimulatedKubernetes kubernetes = SimulatedKubernetes.withoutNodes(engine);
    kubernetes.store().admit((_, key, next) -> oddKeyOfData(key, next));
    SimulatedHttp http =
        new SimulatedHttp(
            new ApiRequestHandler(
                kubernetes.store(), StoreWriter.USER, ApiRequestHandler.WriteInterceptor.OPEN),
            new WatchStreams(engine, kubernetes.store()),
            new QueuedExecutor());
    http.setFaults(
        _ -> {
          engine.run(Duration.ofMillis(50));
          return Optional.empty();
        });
    return new ApiContractEnvironment(http.client());
  }

  private static Optional<WriteResponse.Rejected> oddKeyOfData(ObjectKey key, JsonObject next) {
    return next.map("data").texts().keySet().stream()
        .filter(name -> !name.matches("[-._a-zA-Z0-9]+"))
        .map(
            name ->
                WriteResponse.Rejected.invalid(
                    "data[" + name + "]", "Invalid value: \"" + name + "\": not a valid key"))
        .findFirst();
  }

  private static EventRecorder eventRecorder(ApiContractEnvironment environment) {
    return new KubernetesEventRecorder(environment.api(), MAPPER, Instant::now, "operator-1");
  }

  @Nested
  class Reader extends ClusterReaderContract {
    @AutoClose private final ApiContractEnvironment environment = simulated();

    @Override
    protected ContractEnvironment environment() {
      return environment;
    }

    @Override
    protected ClusterReader records() {
      return new KubernetesClusterReader(new UncachedReader(environment.api(), MAPPER));
    }

    @Override
    protected EventRecorder recorder() {
      return eventRecorder(environment);
    }
  }

  @Nested
  class Writer extends ResourceWriterContract {
    @AutoClose private final ApiContractEnvironment environment = simulated();

    @Override
    protected ContractEnvironment environment() {
      return environment;
    }

    @Override
    protected ResourceWriter writer() {
      return new KubernetesResourceWriter(environment.api(), MAPPER, "acko");
    }
  }

  @Nested
  class Status extends StatusWriterContract {
    @AutoClose private final ApiContractEnvironment environment = simulated();

    @Override
    protected ContractEnvironment environment() {
      return environment;
    }

    @Override
    protected StatusWriter writer() {
      return new KubernetesStatusWriter(environment.api(), MAPPER, "acko");
    }
  }

  @Nested
  class Editor extends ClusterEditorContract {
    @AutoClose private final ApiContractEnvironment environment = simulated();

    @Override
    protected ContractEnvironment environment() {
      return environment;
    }

    @Override
    protected ClusterEditor editor() {
      return new KubernetesClusterEditor(environment.api(), MAPPER);
    }
  }

  @Nested
  class Annotator extends ForceRetryRequesterContract {
    @AutoClose private final ApiContractEnvironment environment = simulated();

    @Override
    protected ContractEnvironment environment() {
      return environment;
    }

    @Override
    protected ForceRetryRequester annotator() {
      return new KubernetesForceRetryRequester(environment.api(), MAPPER);
    }
  }

  @Nested
  class Events extends EventRecorderContract {
    @AutoClose private final ApiContractEnvironment environment = simulated();

    @Override
    protected ClusterResource createCluster() {
      return environment.createCluster();
    }

    @Override
    protected List<RecordedEvent> events(ClusterKey cluster) {
      return environment.events(cluster);
    }

    @Override
    protected EventRecorder recorder() {
      return eventRecorder(environment);
    }
  }

  @Nested
  class Unwatched extends UnwatchedResourceReaderContract {
    @AutoClose private final ApiContractEnvironment environment = simulated();

    @Override
    protected ContractEnvironment environment() {
      return environment;
    }

    @Override
    protected UnwatchedResourceReader reader() {
      return new KubernetesUnwatchedResourceReader(
          environment.api(), new UncachedReader(environment.api(), MAPPER));
    }
  }
}
