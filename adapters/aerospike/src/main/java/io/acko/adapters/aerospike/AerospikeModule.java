package io.acko.adapters.aerospike;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import io.acko.adapters.aerospike.info.InfoProtocolCommander;
import io.acko.adapters.aerospike.info.InfoProtocolReader;
import io.acko.application.port.runtime.AerospikeCommander;
import io.acko.application.port.runtime.AerospikeInfoReader;

/** Binds the ports that query and command Aerospike nodes. */
public final class AerospikeModule extends AbstractModule {

  @Provides
  @Singleton
  static AerospikeInfoReader infoReader() {
    return new InfoProtocolReader();
  }

  @Provides
  @Singleton
  static AerospikeCommander commander() {
    return new InfoProtocolCommander();
  }
}
