package io.acko.adapters.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Stage;
import io.acko.adapters.simulation.aerospike.InProcessAerospikeNodes;
import io.acko.adapters.simulation.operator.StoreContractEnvironment;
import io.acko.application.port.runtime.AerospikeCommander;
import io.acko.application.port.runtime.AerospikeInfoReader;
import org.junit.jupiter.api.Test;

class SimulationModuleTest {
  private final Injector injector =
      Guice.createInjector(
          Stage.PRODUCTION,
          binder -> binder.requireExplicitBindings(),
          new SimulationModule(new StoreContractEnvironment().process()));

  @Test
  void bindsInfoReaderAndCommanderToSameNodes() {
    assertThat(injector.getInstance(AerospikeCommander.class))
        .isInstanceOf(InProcessAerospikeNodes.class)
        .isSameAs(injector.getInstance(AerospikeInfoReader.class));
  }
}
