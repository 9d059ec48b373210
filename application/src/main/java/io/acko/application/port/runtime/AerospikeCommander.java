package io.acko.application.port.runtime;

import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.aerospike.info.AdminCommandOutcome;
import io.acko.domain.aerospike.info.GetConfigContext;
import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.api.Provisional;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeEndpoint;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;

/**
 * Sends admin commands to Aerospike nodes and reads their runtime configuration.
 *
 * <p>Each call goes to all given nodes in parallel, without retries, and ends within the timeout. A
 * command with an {@link AdminCommandOutcome.Unknown} outcome may have been executed. The caller
 * must check that a command is safe.
 */
@Provisional
public interface AerospikeCommander {

  /**
   * Executes a command. Never throws.
   *
   * @return one outcome per pod
   */
  SortedMap<String, AdminCommandOutcome> execute(
      List<AerospikeEndpoint> nodes, AdminCommand command, Duration timeout);

  /**
   * Reads the runtime configuration with {@code get-config}.
   *
   * @return one reading per pod; unknown if the node returns an error, such as for a missing
   *     namespace
   */
  SortedMap<String, Reading<InfoFields>> getConfig(
      List<AerospikeEndpoint> nodes, GetConfigContext context, Duration timeout);
}
