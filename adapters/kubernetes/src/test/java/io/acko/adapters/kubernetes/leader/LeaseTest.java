package io.acko.adapters.kubernetes.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.domain.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class LeaseTest {
  /** The API server rejects a MicroTime without exactly six fractional digits. */
  @Test
  void serializesTimesAsMicroTime() {
    Instant now = Instant.parse("2026-01-02T03:04:05Z");
    Lease released = Lease.first("a", Duration.ofSeconds(15), now).released(now.plusMillis(120));

    JsonObject spec = JsonConverter.fromModel(released.spec());

    assertThat(spec.text("acquireTime")).contains("2026-01-02T03:04:05.000000Z");
    assertThat(spec.text("renewTime")).contains("2026-01-02T03:04:05.120000Z");
    assertThat(Lease.read(JsonObject.EMPTY.with("spec", spec))).isEqualTo(released);
  }
}
