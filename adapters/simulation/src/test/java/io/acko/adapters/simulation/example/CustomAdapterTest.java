package io.acko.adapters.simulation.example;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.inject.AbstractModule;
import com.google.inject.Guice;
import com.google.inject.Provides;
import com.google.inject.util.Modules;
import io.acko.adapters.simulation.SimulationModule;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.adapters.simulation.scenario.SpecBuilder;
import io.acko.application.plan.ChangePreview;
import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.application.port.kubernetes.TemplateRepository;
import io.acko.application.port.runtime.AerospikeCommander;
import io.acko.application.port.runtime.AerospikeInfoReader;
import io.acko.application.port.runtime.TimeSource;
import io.acko.application.usecase.PlanCluster;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Uid;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Runs a use case and the simulated operator with a custom adapter. */
class CustomAdapterTest {
  private static final ClusterSpec ANOTHER_IMAGE =
      ClusterSpec.read(new SpecBuilder().size(3).image("aerospike:ce-8.1.2.0").build());

  private final RecordedCluster cluster = new RecordedCluster();

  /** Provides the use case, as the bootstrap module does for the CLI. */
  private static final class PreviewModule extends AbstractModule {
    @Provides
    static PlanCluster plan(
        ClusterObserver observer,
        TemplateRepository templates,
        AerospikeInfoReader probe,
        AerospikeCommander control,
        TimeSource time) {
      return new PlanCluster(
          new ReconcilePlanner("example", CircuitBreakerConfig.DEFAULT),
          observer,
          templates,
          probe,
          control,
          time);
    }
  }

  @Test
  void previewUsesRecordedResponses() {
    assertThat(nodes(cluster.recording()).values())
        .hasSize(3)
        .allSatisfy(
            node ->
                assertThat(node.known().orElseThrow().membership().size())
                    .isEqualTo(new Reading.Known<>(3)));
  }

  @Test
  void unrecordedNodeIsUnknown() {
    assertThat(nodes(cluster.recording().without("demo-0-1")).get("demo-0-1"))
        .isEqualTo(new Reading.Unknown<>("no recording of demo-0-1"));
  }

  @Test
  void restartsNoPodUntilAllNodesAreRecorded() {
    SimulationEnvironment env = cluster.env();
    List<Uid> before = uids(env);

    restartOn(env, cluster.recording().without("demo-0-1"));
    env.user().spec().image("aerospike:ce-8.1.2.0");
    env.user().applySpec();
    env.engine().run(Duration.ofMinutes(10));
    assertThat(uids(env)).as("the simulated servers would have answered").isEqualTo(before);

    restartOn(env, cluster.recording());
    env.engine().run(Duration.ofMinutes(2));
    assertThat(uids(env)).isNotEqualTo(before);
  }

  private static void restartOn(SimulationEnvironment env, Recording recording) {
    env.operator().setInfoReader(new RecordedInfoReader(recording));
    env.operator().crash();
  }

  private static List<Uid> uids(SimulationEnvironment env) {
    return env.user().pods().stream().map(StoredObject::uid).toList();
  }

  private SortedMap<String, Reading<AerospikeNodeInfo>> nodes(Recording recording) {
    PlanCluster plan =
        Guice.createInjector(
                Modules.override(new SimulationModule(cluster.readOnlyPorts()))
                    .with(new RecordedInfoReaderModule(recording)),
                new PreviewModule())
            .getInstance(PlanCluster.class);
    return plan.plan(SimulationEnvironment.CLUSTER, ANOTHER_IMAGE)
            instanceof Reading.Known(ChangePreview preview)
        ? preview.observed().orElseThrow().aerospike().nodes()
        : new TreeMap<>();
  }
}
