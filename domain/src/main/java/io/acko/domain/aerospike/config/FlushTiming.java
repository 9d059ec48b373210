package io.acko.domain.aerospike.config;

import io.acko.domain.aerospike.parameter.ConfNumberParser;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.NamespaceSections;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Comparator;
import java.util.stream.Stream;

/** How long a record that a server has received can be only in its write buffer. */
public final class FlushTiming {
  private static final Duration DEFAULT_PERIOD = Duration.ofSeconds(1);

  /** The server accepts any 64-bit value, which would overflow in a calculation of times. */
  private static final BigInteger MAX_MILLIS = BigInteger.valueOf(Duration.ofHours(1).toMillis());

  private FlushTiming() {}

  /**
   * Returns the time after which a server with any of these specs has flushed a record. That is
   * twice {@code flush-max-ms}, because the server skips a timed flush if it has written a full
   * block since the previous one (8.1.2, drv_ssd.c).
   */
  public static Duration longestDelay(Stream<ClusterSpec> specs) {
    return specs
        .flatMap(ServerConfig::ofRacks)
        .flatMap(config -> config.document().stream())
        .flatMap(NamespaceSections::in)
        .map(FlushTiming::period)
        .max(Comparator.naturalOrder())
        .orElse(DEFAULT_PERIOD)
        .multipliedBy(2);
  }

  /**
   * The value 0 switches the timed flush off. No wait is long enough then, so the default stays.
   */
  private static Duration period(JsonObject namespace) {
    return ServerConfig.parameter(namespace.map("storage-engine"), "flush-max-ms")
        .map(value -> value.asText().orElseGet(() -> JsonPrinter.print(value)))
        .flatMap(ConfNumberParser::size)
        .filter(millis -> millis.signum() > 0)
        .map(millis -> Duration.ofMillis(millis.min(MAX_MILLIS).longValueExact()))
        .orElse(DEFAULT_PERIOD);
  }
}
