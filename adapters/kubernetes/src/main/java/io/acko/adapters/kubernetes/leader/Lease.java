package io.acko.adapters.kubernetes.leader;

import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ResourceVersion;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpecBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;

/**
 * The state of the leader election Lease.
 *
 * @param holder the leader's identity; empty if the Lease was released
 * @param renewed the time of the last renewal; kept as text, because clocks of different hosts are
 *     never compared
 * @param transitions how often the holder has changed
 */
record Lease(
    ResourceVersion version,
    String holder,
    Duration duration,
    String acquired,
    String renewed,
    int transitions) {

  private static final DateTimeFormatter MICROS =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);

  static Lease read(JsonObject body) {
    JsonObject spec = body.map("spec");
    return new Lease(
        new ResourceVersion(body.text("metadata", "resourceVersion").orElse("")),
        spec.text("holderIdentity").orElse(""),
        Duration.ofSeconds(number(spec, "leaseDurationSeconds")),
        spec.text("acquireTime").orElse(""),
        spec.text("renewTime").orElse(""),
        number(spec, "leaseTransitions"));
  }

  /** Returns a Lease to be created. */
  static Lease first(String holder, Duration duration, Instant now) {
    return new Lease(
        new ResourceVersion(""), holder, duration, MICROS.format(now), MICROS.format(now), 0);
  }

  boolean isFree() {
    return holder.isEmpty();
  }

  boolean isHeldBy(String identity) {
    return holder.equals(identity);
  }

  Lease takenBy(String identity, Duration time, Instant now) {
    String at = MICROS.format(now);
    return new Lease(version, identity, time, at, at, transitions + 1);
  }

  Lease renewedAt(Duration time, Instant now) {
    return new Lease(version, holder, time, acquired, MICROS.format(now), transitions);
  }

  /** Returns the Lease without a holder, so that any replica can acquire it immediately. */
  Lease released(Instant now) {
    return new Lease(version, "", Duration.ofSeconds(1), acquired, MICROS.format(now), transitions);
  }

  LeaseSpec spec() {
    return new LeaseSpecBuilder()
        .withHolderIdentity(holder)
        .withLeaseDurationSeconds(Math.toIntExact(Math.max(1, duration.toSeconds())))
        .withAcquireTime(acquired.isEmpty() ? null : ZonedDateTime.parse(acquired))
        .withRenewTime(ZonedDateTime.parse(renewed))
        .withLeaseTransitions(transitions)
        .build();
  }

  private static int number(JsonObject spec, String name) {
    return spec.get(name).flatMap(value -> value.asInteger()).orElse(0);
  }
}
