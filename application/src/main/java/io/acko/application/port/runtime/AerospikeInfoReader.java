package io.acko.application.port.runtime;

import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AerospikeNodeInfo;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;

/** Asks the database servers of a cluster how they are. */
public interface AerospikeInfoReader {

  /**
   * Asks all nodes at once and answers within the given time, however many do not answer.
   *
   * @param nodes those that should form one cluster, at most the eight of the Community Edition;
   *     whether it is stable is asked for a cluster of so many
   * @param within the deadline for all together
   * @return one reading per pod asked; never throws
   */
  SortedMap<String, Reading<AerospikeNodeInfo>> ask(List<AerospikeEndpoint> nodes, Duration within);
}
