package io.acko.adapters.kubernetes;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.testkit.apiclient.TransportFaults;
import io.acko.adapters.testkit.apiserver.Request;
import io.acko.adapters.testkit.apiserver.Response;
import io.acko.adapters.testkit.apiserver.WatchStreams;
import io.acko.domain.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Injects read and watch faults during the first minutes of a run. Write faults are injected
 * elsewhere.
 */
final class RandomTransportFaults implements TransportFaults {
  private static final Duration LENGTH = Duration.ofMinutes(5);
  private static final Duration BETWEEN_DROPS = Duration.ofSeconds(40);

  /** Throttling, server errors, a dead proxy, revoked RBAC and a removed CRD. */
  private static final List<Integer> CODES = List.of(429, 500, 503, 504, 403, 404);

  private final SimulationEngine engine;
  private final WatchStreams streams;
  private final RandomStream random;
  private final double rate;
  private final Instant end;

  RandomTransportFaults(SimulationEngine engine, WatchStreams streams) {
    this.engine = engine;
    this.streams = streams;
    this.random = engine.seed().stream("transport-faults");
    this.rate = random.logUniform(0.01, 0.2);
    this.end = engine.now().plus(LENGTH);
    streams.delayUpTo(random.between(Duration.ofMillis(20), Duration.ofMillis(1500)));
    engine.at(end, () -> streams.delayUpTo(Duration.ofMillis(80)));
    breakStreams();
  }

  /** Closes one or all watches, sometimes after a compaction that drops the missed events. */
  private void breakStreams() {
    engine.after(
        random.between(Duration.ofSeconds(1), BETWEEN_DROPS),
        () -> {
          if (engine.now().isBefore(end)) {
            if (random.happens(0.4)) {
              streams.compact();
            }
            if (random.happens(0.3)) {
              streams.drop();
            } else {
              streams.dropOne(random.nextInt(16));
            }
            breakStreams();
          }
        });
  }

  @Override
  public Optional<Fault> faultFor(Request request) {
    if (!request.method().equals("GET") || !engine.now().isBefore(end) || !random.happens(rate)) {
      return Optional.empty();
    }
    if (random.happens(0.3)) {
      return Optional.of(new Fault.Loss("Connection reset"));
    }
    int code = CODES.get(random.nextInt(CODES.size()));
    JsonObject status =
        JsonObject.build()
            .put("apiVersion", "v1")
            .put("kind", "Status")
            .put("status", "Failure")
            .put("code", code)
            .put("reason", "Injected")
            .put("message", "injected")
            .build();
    Optional<Duration> wait = code == 429 ? Optional.of(Duration.ofSeconds(1)) : Optional.empty();
    return Optional.of(new Fault.Answer(new Response(code, wait, status)));
  }
}
