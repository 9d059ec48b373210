package io.acko.adapters.simulation.aerospike;

import io.acko.application.port.runtime.AerospikeCommander;
import io.acko.application.port.runtime.AerospikeInfoReader;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.aerospike.info.AdminCommandOutcome;
import io.acko.domain.aerospike.info.GetConfigContext;
import io.acko.domain.aerospike.info.InfoCommand;
import io.acko.domain.aerospike.info.InfoCommands;
import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.aerospike.info.InfoRequest;
import io.acko.domain.aerospike.info.OkResponse;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.AgentState;
import io.acko.domain.observation.NodeInfoQuery;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Implements the Aerospike ports in memory, using the production parsers for info responses. */
public final class InProcessAerospikeNodes implements AerospikeInfoReader, AerospikeCommander {

  /** Connects to a simulated node. */
  @FunctionalInterface
  public interface Connector {
    /** Returns a function from command to response, or unknown if the node would time out. */
    Reading<UnaryOperator<String>> to(AerospikeEndpoint node, Duration within);
  }

  private final Connector line;
  private final Function<AerospikeEndpoint, Reading<String>> agentResponse;

  /** Creates the adapter for servers without pods, and so without agents. */
  public InProcessAerospikeNodes(Connector line) {
    this(line, _ -> new Reading.Unknown<>(AerospikeEndpoint.CONNECTION_REFUSED));
  }

  InProcessAerospikeNodes(Connector line, Function<AerospikeEndpoint, Reading<String>> agents) {
    this.line = line;
    this.agentResponse = agents;
  }

  @Override
  public Map<String, AgentState> readAgents(List<AerospikeEndpoint> agents, Duration within) {
    return AgentState.parseAll(
        agents.stream().collect(Collectors.toMap(AerospikeEndpoint::pod, agentResponse)));
  }

  @Override
  public SortedMap<String, Reading<AerospikeNodeInfo>> read(
      List<AerospikeEndpoint> nodes, Duration within) {
    return each(nodes, within, new NodeInfoQuery(nodes.size())::of);
  }

  @Override
  public SortedMap<String, AdminCommandOutcome> execute(
      List<AerospikeEndpoint> nodes, AdminCommand order, Duration within) {
    InfoCommand<OkResponse> command = order.command();
    SortedMap<String, AdminCommandOutcome> outcomes = new TreeMap<>();
    each(nodes, within, server -> InfoRequest.of(command).runAgainst(server).to(command))
        .forEach((pod, answer) -> outcomes.put(pod, AdminCommandOutcome.of(answer)));
    return outcomes;
  }

  @Override
  public SortedMap<String, Reading<InfoFields>> getConfig(
      List<AerospikeEndpoint> nodes, GetConfigContext context, Duration within) {
    InfoCommand<InfoFields> command = InfoCommands.getConfig(context);
    SortedMap<String, Reading<InfoFields>> settings = new TreeMap<>();
    each(nodes, within, server -> InfoRequest.of(command).runAgainst(server).reading(command))
        .forEach((pod, reading) -> settings.put(pod, reading.flatMap(read -> read)));
    return settings;
  }

  private <T> SortedMap<String, Reading<T>> each(
      List<AerospikeEndpoint> nodes, Duration within, Function<UnaryOperator<String>, T> query) {
    SortedMap<String, Reading<T>> readings = new TreeMap<>();
    nodes.forEach(node -> readings.put(node.pod(), line.to(node, within).map(query)));
    return readings;
  }
}
