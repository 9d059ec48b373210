package io.acko.adapters.simulation.example;

import com.google.inject.AbstractModule;
import io.acko.application.port.runtime.AerospikeInfoReader;

/** Overrides one port binding of the simulation module. */
final class RecordedInfoReaderModule extends AbstractModule {
  private final Recording recording;

  RecordedInfoReaderModule(Recording recording) {
    this.recording = recording;
  }

  @Override
  protected void configure() {
    bind(AerospikeInfoReader.class).toInstance(new RecordedInfoReader(recording));
  }
}
