package io.acko.adapters.aerospike.info;

import io.acko.application.port.runtime.AerospikeInfoReader;
import io.acko.domain.aerospike.info.InfoCommand;
import io.acko.domain.aerospike.info.InfoCommands;
import io.acko.domain.aerospike.info.InfoRequest;
import io.acko.domain.aerospike.info.InfoResponses;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.AgentState;
import io.acko.domain.observation.NodeInfoQuery;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** Reads the state of Aerospike nodes over the info protocol. */
public final class InfoProtocolReader implements AerospikeInfoReader {

  @Override
  public SortedMap<String, Reading<AerospikeNodeInfo>> read(
      List<AerospikeEndpoint> nodes, Duration timeout) {
    NodeInfoQuery query = new NodeInfoQuery(nodes.size());
    return ParallelInfoExecutor.query(
        nodes,
        timeout,
        server -> {
          // The first response names the Aerospike namespaces, and the second request queries each
          // of them.
          InfoResponses first = server.send(query.first());
          return query.read(first, server.send(query.second(first)));
        });
  }

  @Override
  public Map<String, AgentState> readAgents(List<AerospikeEndpoint> agents, Duration timeout) {
    InfoCommand<String> command = InfoCommands.AGENT_STATE;
    return AgentState.parseAll(
        ParallelInfoExecutor.query(
            agents,
            timeout,
            agent -> agent.send(InfoRequest.of(command)).reading(command).known().orElse("")));
  }
}
