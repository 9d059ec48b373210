package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.Condition;
import io.acko.domain.status.Condition.Status;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Scenarios with {@code spec.aerospikeAccessControl}. */
@SimulationTest
class AccessControlTest {
  private final WhiteBoxCluster cluster = new WhiteBoxCluster(7);

  private static JsonObject user(String name, String... roles) {
    return JsonObject.build()
        .put("name", name)
        .put("secretName", name + "-secret")
        .put("roles", JsonArray.ofTexts(List.of(roles)))
        .build();
  }

  private static JsonObject accessControl() {
    JsonObject role =
        JsonObject.build()
            .put("name", "reporting")
            .put("privileges", JsonArray.ofTexts(List.of("read.test", "write.test.reports")))
            .put("whitelist", JsonArray.ofTexts(List.of("10.0.0.0/8")))
            .build();
    return JsonObject.build()
        .put("roles", JsonArray.of(role))
        .put(
            "users",
            JsonArray.of(
                user("boss", "sys-admin", "user-admin"),
                user("app", "read-write"),
                user("reporter", "reporting")))
        .build();
  }

  @BeforeEach
  void start() {
    cluster.spec().access(accessControl());
    cluster.start();
  }

  @Tag("B108")
  @Tag("F080")
  @Test
  @Tag("full")
  void reportsEditionUnsupportedOnceAndStaysIdle() {
    Condition synced = cluster.condition(ConditionType.ACL_SYNCED).orElseThrow();
    assertThat(synced.status()).isEqualTo(Status.FALSE);
    assertThat(synced.reason()).isEqualTo("EditionUnsupported");
    assertThat(synced.message()).contains("spec.aerospikeAccessControl", "networkPolicyConfig");
    cluster.advance(Duration.ofMinutes(2));
    long writes = cluster.apiWrites();

    cluster.advance(Duration.ofHours(3));

    assertThat(cluster.apiWrites()).isEqualTo(writes);
    assertThat(cluster.events("EditionUnsupported")).hasSize(1);
    assertThat(cluster.status().breaker().isClean()).isTrue();
  }

  @Test
  @Tag("full")
  void operatorRestartDoesNotRepeatTheEvent() {
    cluster.advance(Duration.ofMinutes(2));
    long writes = cluster.apiWrites();

    cluster.crashOperator();
    cluster.advance(Duration.ofHours(1));

    assertThat(cluster.apiWrites()).isEqualTo(writes);
    assertThat(cluster.events("EditionUnsupported")).hasSize(1);
  }
}
