package io.acko.adapters.aerospike;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import io.acko.adapters.aerospike.info.InfoProtocolCommander;
import io.acko.adapters.aerospike.info.InfoProtocolReader;
import io.acko.application.port.runtime.AerospikeCommander;
import io.acko.application.port.runtime.AerospikeInfoReader;

/** Lets the application ask and command database servers. */
public final class AerospikeModule extends AbstractModule {

  @Provides
  @Singleton
  static AerospikeInfoReader nodeProbe() {
    return new InfoProtocolReader();
  }

  @Provides
  @Singleton
  static AerospikeCommander nodeControl() {
    return new InfoProtocolCommander();
  }
}
