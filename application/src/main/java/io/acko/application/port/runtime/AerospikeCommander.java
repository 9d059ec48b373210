package io.acko.application.port.runtime;

import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.aerospike.info.ConfigContext;
import io.acko.domain.aerospike.info.InfoCommandOutcome;
import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeEndpoint;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;

/**
 * Tells running database servers to do something, and reads what they are set to.
 *
 * <p>Every call goes to all given nodes at once, once and without retries, ends within the given
 * time and tells of each pod by itself. An {@link InfoCommandOutcome.Unknown} may have been carried
 * out: whoever needs to know reads back. Nothing here asks whether an order is safe.
 */
public interface AerospikeCommander {

  /**
   * Gives an order.
   *
   * @return one outcome per pod; never throws
   */
  SortedMap<String, InfoCommandOutcome> order(
      List<AerospikeEndpoint> nodes, AdminCommand order, Duration within);

  /**
   * Reads settings as the servers run with them ({@code get-config}).
   *
   * @return one reading per pod; unknown where a server refuses, as for a namespace it does not
   *     have
   */
  SortedMap<String, Reading<InfoFields>> settings(
      List<AerospikeEndpoint> nodes, ConfigContext context, Duration within);
}
