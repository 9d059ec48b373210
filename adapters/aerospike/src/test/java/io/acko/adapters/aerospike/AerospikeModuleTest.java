package io.acko.adapters.aerospike;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Stage;
import io.acko.adapters.aerospike.info.InfoProtocolCommander;
import io.acko.adapters.aerospike.info.InfoProtocolReader;
import io.acko.application.port.runtime.AerospikeCommander;
import io.acko.application.port.runtime.AerospikeInfoReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

  /**
   * The other tests of this module therefore show that info commands need none of these libraries.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "gnu.crypto.hash.RipeMD160",
        "org.luaj.vm2.LuaValue",
        "org.mindrot.jbcrypt.BCrypt"
      })
  void classPathLacksTheClientsUnusedLibraries(String name) {
    assertThatThrownBy(() -> Class.forName(name)).isInstanceOf(ClassNotFoundException.class);
  }
}
