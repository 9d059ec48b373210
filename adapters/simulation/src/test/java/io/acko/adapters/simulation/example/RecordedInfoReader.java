package io.acko.adapters.simulation.example;

import io.acko.application.port.runtime.AerospikeInfoReader;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.NodeInfoQuery;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Replays recorded info responses. Unrecorded nodes are unknown. */
final class RecordedInfoReader implements AerospikeInfoReader {
  private static final String NEVER_ASKED = "ERROR:4:not recorded";

  private final Recording recording;

  RecordedInfoReader(Recording recording) {
    this.recording = recording;
  }

  @Override
  public SortedMap<String, Reading<AerospikeNodeInfo>> read(
      List<AerospikeEndpoint> nodes, Duration within) {
    NodeInfoQuery query = new NodeInfoQuery(nodes.size());
    SortedMap<String, Reading<AerospikeNodeInfo>> readings = new TreeMap<>();
    for (AerospikeEndpoint node : nodes) {
      readings.put(
          node.pod(),
          recording
              .of(node.pod())
              .<Reading<AerospikeNodeInfo>>map(
                  answers ->
                      new Reading.Known<>(
                          query.of(command -> answers.getOrDefault(command, NEVER_ASKED))))
              .orElseGet(() -> new Reading.Unknown<>("no recording of " + node.pod())));
    }
    return readings;
  }
}
