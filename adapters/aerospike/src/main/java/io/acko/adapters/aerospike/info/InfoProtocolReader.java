package io.acko.adapters.aerospike.info;

import io.acko.application.port.runtime.AerospikeInfoReader;
import io.acko.domain.aerospike.info.InfoResponses;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.NodeInfoQuery;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;

/** Asks servers through the info protocol. */
public final class InfoProtocolReader implements AerospikeInfoReader {

  @Override
  public SortedMap<String, Reading<AerospikeNodeInfo>> ask(
      List<AerospikeEndpoint> nodes, Duration within) {
    NodeInfoQuery inquiry = new NodeInfoQuery(nodes.size());
    return ParallelInfoExecutor.ask(
        nodes,
        within,
        server -> {
          InfoResponses first = server.ask(inquiry.first());
          return inquiry.read(first, server.ask(inquiry.second(first)));
        });
  }
}
