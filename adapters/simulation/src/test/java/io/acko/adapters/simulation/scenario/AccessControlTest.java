package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.Condition.Status;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Scenarios with {@code spec.aerospikeAccessControl}. */
class AccessControlTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private final SimulationEnvironment env = new SimulationEnvironment(new Seed(7), 20_000);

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
            .put("readQuota", 500)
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

  private void create() {
    env.user().spec().access(accessControl());
    env.operator().start();
    env.user().applySpec();
  }

  private ClusterStatus status() {
    return env.user().cluster().map(StoredObject::clusterStatus).orElse(ClusterStatus.NONE);
  }

  private Condition synced() {
    return status().condition(ConditionType.ACL_SYNCED).orElseThrow();
  }

  private void await(String what, Predicate<ClusterStatus> condition) {
    boolean met = env.engine().runUntil(() -> condition.test(status()), TIMEOUT);
    assertThat(met).as("%s, but %s", what, status()).isTrue();
  }

  private void awaitCompleted() {
    await("it completes", status -> status.phase().equals(Optional.of(ClusterPhase.COMPLETED)));
  }

  private List<String> events(String reason) {
    return env.kubernetes().store().list(Kinds.EVENT).stream()
        .filter(event -> event.written().text("reason").equals(Optional.of(reason)))
        .map(event -> event.written().text("message").orElse(""))
        .toList();
  }

  @Tag("B108")
  @Tag("F080")
  @Test
  void reportsEditionUnsupportedOnceAndStaysIdle() {
    create();
    awaitCompleted();
    assertThat(synced().status()).isEqualTo(Status.FALSE);
    assertThat(synced().reason()).isEqualTo("EditionUnsupported");
    assertThat(synced().message()).contains("spec.aerospikeAccessControl", "networkPolicyConfig");
    env.engine().run(Duration.ofMinutes(2));
    long writes = env.kubernetes().api().calls();

    env.engine().run(Duration.ofHours(3));

    assertThat(env.kubernetes().api().calls()).isEqualTo(writes);
    assertThat(events("EditionUnsupported")).hasSize(1);
    assertThat(status().breaker().isClean()).isTrue();
  }

  @Test
  @Tag("full")
  void operatorRestartDoesNotRepeatTheEvent() {
    create();
    awaitCompleted();
    env.engine().run(Duration.ofMinutes(2));
    long writes = env.kubernetes().api().calls();

    env.operator().crash();
    env.engine().run(Duration.ofHours(1));

    assertThat(env.kubernetes().api().calls()).isEqualTo(writes);
    assertThat(events("EditionUnsupported")).hasSize(1);
  }
}
