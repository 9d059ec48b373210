package io.acko.adapters.aerospike;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Stage;
import io.acko.adapters.aerospike.info.InfoProtocolCommander;
import io.acko.adapters.aerospike.info.InfoProtocolReader;
import io.acko.application.port.runtime.AerospikeCommander;
import io.acko.application.port.runtime.AerospikeInfoReader;
import org.junit.jupiter.api.Test;

class AerospikeModuleTest {

  private final Injector injector =
      Guice.createInjector(
          Stage.PRODUCTION, binder -> binder.requireExplicitBindings(), new AerospikeModule());

  @Test
  void bindsInfoReaderAndCommander() {
    assertThat(injector.getInstance(AerospikeInfoReader.class))
        .isInstanceOf(InfoProtocolReader.class);
    assertThat(injector.getInstance(AerospikeCommander.class))
        .isInstanceOf(InfoProtocolCommander.class);
  }
}
