package io.acko.adapters.aerospike.info;

import io.acko.application.port.runtime.AerospikeCommander;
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
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Sends commands over the info protocol, one request per command. */
public final class InfoProtocolCommander implements AerospikeCommander {

  @Override
  public SortedMap<String, AdminCommandOutcome> execute(
      List<AerospikeEndpoint> nodes, AdminCommand order, Duration timeout) {
    InfoCommand<OkResponse> command = order.command();
    SortedMap<String, AdminCommandOutcome> outcomes = new TreeMap<>();
    ParallelInfoExecutor.query(
            nodes, timeout, server -> server.send(InfoRequest.of(command)).to(command))
        .forEach((pod, answer) -> outcomes.put(pod, AdminCommandOutcome.of(answer)));
    return outcomes;
  }

  @Override
  public SortedMap<String, Reading<InfoFields>> getConfig(
      List<AerospikeEndpoint> nodes, GetConfigContext context, Duration timeout) {
    InfoCommand<InfoFields> command = InfoCommands.getConfig(context);
    SortedMap<String, Reading<InfoFields>> settings = new TreeMap<>();
    ParallelInfoExecutor.query(
            nodes, timeout, server -> server.send(InfoRequest.of(command)).reading(command))
        .forEach((pod, reading) -> settings.put(pod, reading.flatMap(read -> read)));
    return settings;
  }
}
