package io.acko.application.port.kubernetes;

import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.spec.ClusterKey;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Reads what is stored about one cluster, from the API server itself and from no cache. */
public interface ClusterReader {

  /**
   * The whole object of a cluster, or nothing if there is none of that name; unknown with the
   * reason while the API server cannot tell. Never throws.
   */
  ReadResult<JsonObject> stored(ClusterKey key);

  /** What was told about a cluster as events, the oldest first. Never throws. */
  Reading<List<Event>> events(ClusterKey key);

  /**
   * An event.
   *
   * @param at when it was last told; absent if it does not say
   */
  record Event(
      ClusterEvent.Severity severity, String reason, String message, Optional<Instant> at) {}
}
