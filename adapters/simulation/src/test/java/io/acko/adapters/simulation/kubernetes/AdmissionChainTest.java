package io.acko.adapters.simulation.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Restriction.Type;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdmissionChainTest {

  private static final ObjectKey POD = new ObjectKey(Kinds.POD, "default", "db-0");
  private static final JsonObject CPU = JsonObject.of("requests", JsonObject.of("cpu", "500m"));
  private static final JsonObject SPEC =
      JsonObject.of(
          "containers", JsonArray.of(JsonObject.of("name", "server").with("resources", CPU)));

  private final SimulationEngine engine = new SimulationEngine(new Seed(1), 10);
  private final ObjectStore store = SimulatedKubernetes.withoutNodes(engine).store();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          LIMIT_RANGE_DEFAULT     | 422 | must be less than or equal to cpu limit of 200m
          LIMIT_RANGE_MAXIMUM     | 403 | maximum cpu usage per Pod is 200m
          SERVICE_ACCOUNT_MISSING | 403 | serviceaccount "default" not found
          POD_SECURITY            | 403 | violates PodSecurity
          FAULTY_INJECTOR         | 422 | volumeMounts[0].name: Not found: "agent-certs"
          POLICY_DENIES           | 422 | ValidatingAdmissionPolicy
          WEBHOOK_DENIES          | 400 | denied the request
          WEBHOOK_DOWN            | 500 | failed calling webhook
          QUOTA_REQUIRES_LIMITS   | 403 | must specify limits.memory for: server
          QUOTA_EXCEEDED          | 403 | exceeded quota
          """)
  void statefulSetControllerReportsARefusalAndRetries(Type type, int code, String message) {
    store.impose(type.on(Kinds.POD));
    ObjectKey set = POD.sibling(Kinds.STATEFUL_SET, "db");
    store.create(
        StoreWriter.USER, set, set.with(JsonObject.of("template", JsonObject.of("spec", SPEC))));
    engine.run(Duration.ofMinutes(1));

    assertThat(refusalOfPod().code()).isEqualTo(code);
    assertThat(store.list(Kinds.EVENT))
        .map(StoredObject::written)
        .singleElement()
        .matches(event -> event.has("reason", "FailedCreate"))
        .matches(event -> event.text("message").orElseThrow().contains(message));

    store.lift(type.on(Kinds.POD));
    engine.run(Duration.ofSeconds(10));
    assertThat(store.get(POD)).isPresent();
  }

  @Test
  void validatesFirstAndNoticesATakenNameLast() {
    createPod();
    assertThat(refusalOfPod().reason()).isEqualTo("AlreadyExists");

    store.impose(Type.QUOTA_EXCEEDED.on(Kinds.POD));
    assertThat(refusalOfPod().message()).contains("exceeded quota");

    store.impose(Type.WEBHOOK_DENIES.on(Kinds.POD));
    assertThat(refusalOfPod().message()).contains("admission webhook");

    store.impose(Type.FAULTY_INJECTOR.on(Kinds.POD));
    assertThat(refusalOfPod().message()).contains("agent-certs");
  }

  @Test
  void quotaCountsThePresentPodExceptForItsSuccessor() {
    createPod();
    store.impose(new Restriction(Type.QUOTA_EXCEEDED, Kinds.POD, /* quota= */ 1));

    assertThat(refusalOfPod().message()).contains("exceeded quota");
    assertThat(store.reviewSuccessor(StoreWriter.USER, POD, POD.with(SPEC))).isEmpty();

    store.impose(Type.QUOTA_REQUIRES_LIMITS.on(Kinds.POD));
    assertThat(store.reviewSuccessor(StoreWriter.USER, POD, POD.with(SPEC))).isPresent();
  }

  @Test
  void olderPodCannotBePatchedWhileUpdatesAreMutated() {
    createPod();
    store.impose(Type.POD_UPDATES_MUTATED.on(Kinds.POD));

    assertThat(store.edit(StoreWriter.USER, POD, WriteCondition.ANY, pod -> pod).toString())
        .contains("pod updates may not change fields");
  }

  private WriteResponse createPod() {
    return store.create(StoreWriter.USER, POD, POD.with(SPEC));
  }

  private WriteResponse.Rejected refusalOfPod() {
    return (WriteResponse.Rejected) createPod();
  }
}
