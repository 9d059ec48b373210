package com.example;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import io.acko.adapters.wiring.BuiltIn;
import io.acko.application.port.runtime.AerospikeInfoReader;
import io.acko.domain.failure.Reading;
import java.util.TreeMap;

/** Hides one pod's Aerospike node from the operator. */
final class Firewall extends AbstractModule {
  volatile String blockedPod = "";

  @Provides
  AerospikeInfoReader reader(@BuiltIn AerospikeInfoReader aerospike) {
    return (nodes, timeout) -> {
      var readings = new TreeMap<>(aerospike.read(nodes, timeout));
      readings.replace(blockedPod, new Reading.Unknown<>("blocked by a firewall"));
      return readings;
    };
  }
}
