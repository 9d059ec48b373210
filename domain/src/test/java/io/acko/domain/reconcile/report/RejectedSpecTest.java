package io.acko.domain.reconcile.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.LastResort;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Headline;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The errors in these tests are those of server 8.1.2 and of the API server. */
class RejectedSpecTest {
  private static final String CONFIG = "spec.aerospikeConfig.";
  private static final String ADDRESS = CONFIG + "network.service.address";
  private static final String NOT_BOUND =
      "WARNING (socket): (socket.c:778) Error while binding to 192.0.2.1:3000: 99 (Cannot assign requested address)";
  private static final String NO_SOCKET =
      "CRITICAL (service): (service.c:238) couldn't initialize service socket";
  private static final String TOO_MANY =
      "CRITICAL (config): (cfg.c:1912) line 5 :: batch-index-threads must be >= 1 and <= 256, not 9999";
  private static final String NO_HINT = "CRITICAL (config): (cfg.c:4821) could not get node id";

  @Test
  void valueInTheErrorIdentifiesTheField() {
    Failure failure =
        byServer(
            config("network: {service: {port: 3000}}"),
            config(
                "network: {service: {port: 3000, address: 192.0.2.1}}, service: {info-threads: 99}"),
            NOT_BOUND);

    assertThat(failure.message())
        .isEqualTo(ADDRESS + " is '192.0.2.1', which the server rejects; remove it. " + NOT_BOUND);
    assertThat(failure.advice().action()).isEqualTo("remove " + ADDRESS);
  }

  @Test
  void undoAlsoRemovesTheSectionsThatCameWithTheField() {
    Failure failure =
        byServer(config(""), config("network: {service: {address: 192.0.2.1}}"), NOT_BOUND);

    assertThat(failure.advice().action())
        .isEqualTo("remove " + ADDRESS + " and any section that is then empty");
  }

  @Test
  void tolerationWithoutAKeyIsNotBlamedOnItsOperatorAlone() {
    String path = "spec.podSpec.tolerations[0].operator";
    Failure failure =
        explain(
            Doc.of("{}"),
            Doc.of("{podSpec: {tolerations: [{value: db}]}}"),
            FailureReason.REJECTED_BY_API_SERVER,
            "operator must be Exists when `key` is empty (from " + path + ")");

    assertThat(failure.advice().action())
        .isEqualTo("set " + path + ", or the other field that the error names");
  }

  @Test
  void nameInTheErrorIdentifiesOneOfSeveralChanges() {
    Failure failure =
        byServer(
            config("service: {batch-index-threads: 4, migrate-threads: 1}"),
            config("service: {batch-index-threads: 9999, migrate-threads: 256}"),
            TOO_MANY);

    assertThat(failure.advice().action())
        .isEqualTo("set " + CONFIG + "service.batch-index-threads back to 4");
  }

  @Test
  void commandIdentifiesTheNamespaceEvenAfterReordering() {
    Failure failure =
        byServer(
            config("namespaces: [{name: a, default-ttl: 1}, {name: b, default-ttl: 2}]"),
            config("namespaces: [{name: b, default-ttl: 50}, {name: a, default-ttl: 50}]"),
            "demo-0-1 rejected set-config:context=namespace;namespace=b;default-ttl=50: ");

    assertThat(failure.advice().action())
        .isEqualTo("set " + CONFIG + "namespaces[0].default-ttl back to 2");
  }

  @Test
  void rackIsNamedOnlyIfTheValueComesFromIt() {
    String spec =
        "{aerospikeConfig: {service: {batch-index-threads: %d}}, rackConfig: {racks: [{id: 1}, {id: 2, aerospikeConfig: {service: {%s}}}]}}";
    JsonObject applied = Doc.of(spec.formatted(4, "migrate-threads: 2"));

    assertThat(
            byServer(applied, Doc.of(spec.formatted(9999, "migrate-threads: 2")), TOO_MANY)
                .message())
        .startsWith(CONFIG + "service.batch-index-threads is 9999, which the server rejects");
    assertThat(
            byServer(applied, Doc.of(spec.formatted(4, "batch-index-threads: 9999")), TOO_MANY)
                .message())
        .startsWith("spec.rackConfig.racks[1].aerospikeConfig.service.batch-index-threads is 9999");
  }

  @Test
  void changeThatTheErrorDoesNotMentionIsAGuess() {
    JsonObject applied = config("service: {a: 1, b: 1}");

    assertThat(byServer(applied, config("service: {a: 2, b: 1}"), NO_HINT).message())
        .startsWith(
            CONFIG
                + "service.a is 2, which is probably what the server rejects; set it back to 1.");
    Failure two = byServer(applied, config("service: {a: 1, c: 2}"), NO_HINT);
    assertThat(two.message()).startsWith("Possible causes: " + CONFIG + "service.b is missing");
    assertThat(two.advice().action())
        .isEqualTo("set " + CONFIG + "service.b back to 1, and remove " + CONFIG + "service.c");
    Failure many = byServer(applied, config("service: {c: 2, d: 2}"), NO_HINT);
    assertThat(many.message()).contains("; and 1 more. ");
    assertThat(many.advice().action()).startsWith("go back to the spec in status.appliedSpec");
  }

  @Test
  void newImageCanRejectAnOldSetting() {
    JsonObject spec = config("service: {foo-bar: 1}");

    Failure failure =
        byServer(
            spec.overlaidBy(Doc.of("{image: old}")),
            spec.overlaidBy(Doc.of("{image: new}")),
            "CRITICAL (config): (cfg.c:1658) line 5 :: unknown config parameter name 'foo-bar'");

    assertThat(failure.advice().action())
        .isEqualTo(
            "correct or remove " + CONFIG + "service.foo-bar, or set spec.image back to 'old'");
  }

  @Test
  void correctionOfATemplateNeedsAResync() {
    ClusterSpec written = ClusterSpec.read(Doc.of("{templateRef: {name: t}}"));
    ClusterResource resource =
        Clusters.resource(written)
            .withStatus(
                ClusterStatus.NONE.withAppliedSpec(config("service: {batch-index-threads: 4}")))
            .withSpec(
                written.document().overlaidBy(config("service: {batch-index-threads: 9999}")));
    Failure rejected = new Failure.Rejected(FailureReason.REJECTED_BY_AEROSPIKE, TOO_MANY);

    assertThat(RejectedSpec.explain(resource, List.of(), rejected).advice().text())
        .contains("(from the template t or spec.overrides) back to 4")
        .endsWith("acko.io/resync-template=true");
  }

  @Test
  void withoutEvidenceNoFieldIsBlamed() {
    ClusterResource created = Clusters.resource(TestCluster.spec(3));
    Failure inconclusive = new Failure.Inconclusive(FailureReason.REJECTED_BY_AEROSPIKE, NO_HINT);

    Failure failure = RejectedSpec.explain(created, List.of(), inconclusive);

    assertThat(failure.message()).startsWith("The operator cannot tell").endsWith(NO_HINT);
    assertThat(failure.advice().lastResorts()).containsExactly(LastResort.SKIP_PREFLIGHT);
  }

  @Test
  void errorOfTheApiServerIsTracedToTheSpec() {
    Failure failure =
        explain(
            Doc.of("{size: 3}"),
            Doc.of(
                "{size: 4, podSpec: {sidecars: [{name: log, ports: [{containerPort: 70000}]}]}}"),
            FailureReason.REJECTED_BY_API_SERVER,
            "StatefulSet/demo-0: spec.template.spec.containers[1].ports[0].containerPort: Invalid value: 70000: must be between 1 and 65535, inclusive");

    assertThat(failure.message())
        .startsWith(
            "spec.podSpec.sidecars[0].ports[0].containerPort is 70000, which the API server rejects; correct it, or remove spec.podSpec.sidecars[0]. ");
  }

  @Test
  void valueThatCouldBeASecretIsNotShown() {
    String spec =
        "{aerospikeConfig: {service: {db-password: %1$s}}, podSpec: {metadata: {annotations: {note: %1$s}}, sidecars: [{name: log, env: [{name: A, value: %1$s}]}]}}";

    Failure failure =
        explain(
            Doc.of(spec.formatted("hunter1")),
            Doc.of(spec.formatted("hunter2")),
            FailureReason.REJECTED_BY_API_SERVER,
            "failed to convert new object");

    assertThat(failure.message() + failure.advice().text())
        .contains(
            "db-password", "annotations.note", "env[0].value", "its value in status.appliedSpec")
        .doesNotContain("hunter");
  }

  @Test
  void validationErrorGivesItsFixAsTheAction() {
    TestCluster cluster = TestCluster.stable(3).withSpec(specWith("xdr: {}"));
    cluster.reconcile();

    assertThat(Headline.of(cluster.status()).advice().orElseThrow().action())
        .isEqualTo("correct " + CONFIG + "xdr: remove it");
  }

  @Test
  void newClusterLeadsWithTheFieldEverywhereAndStaysUnchanged() {
    TestCluster cluster = TestCluster.fresh(specWith("network: {service: {address: 192.0.2.1}}"));
    String log = String.join("\n", PodProblem.NEVER_STARTED, NOT_BOUND, NO_SOCKET);
    for (String pod : cluster.podNames()) {
      cluster
          .pod(pod)
          .failing(PodProblem.terminated(ObjectNames.SERVER_CONTAINER, "Error", 134, log))
          .server(ServerContainerState.ENDED)
          .unreachable();
    }
    cluster.reconcile();
    ClusterStatus status = cluster.status();
    Headline headline = Headline.of(status);

    assertThat(
            List.of(
                headline.message(),
                status.phaseReason(),
                status.lastReconcileError(),
                status.condition(ConditionType.STALLED).orElseThrow().message(),
                status.problem(Reason.REJECTED_BY_AEROSPIKE).orElseThrow().message(),
                cluster.lastResult().events().stream()
                    .filter(event -> event.reason().equals("PermanentError"))
                    .map(ClusterEvent::message)
                    .findFirst()
                    .orElseThrow()))
        .allSatisfy(
            text ->
                assertThat(text)
                    .startsWith(
                        ADDRESS
                            + " is '192.0.2.1', which the server rejects; remove it, or use MY_POD_IP. "));
    assertThat(status.condition(ConditionType.STALLED).orElseThrow().message())
        .contains(NOT_BOUND, NO_SOCKET, ForceRetryAnnotation.ANNOTATION);
    assertThat(status.problem(Reason.REJECTED_BY_AEROSPIKE).map(Problem::advice))
        .isEqualTo(headline.advice());
    assertThat(headline.shown().getFirst().subject()).isEqualTo(cluster.podNames().getFirst());
    assertThat(status.problem(Reason.VALIDATION_WARNING)).isPresent();
    assertThat(headline.others(status))
        .extracting(Problem::reason)
        .doesNotContain(Reason.VALIDATION_WARNING);

    cluster.later(Duration.ofMinutes(1)).reconcile();
    assertThat(cluster.status().problem(Reason.PERMANENT_ERROR))
        .isEqualTo(status.problem(Reason.PERMANENT_ERROR));
    assertThat(cluster.lastResult().events()).isEmpty();
  }

  private static ClusterSpec specWith(String settings) {
    return ClusterSpec.read(TestCluster.spec(3).document().overlaidBy(config(settings)));
  }

  private static JsonObject config(String settings) {
    return Doc.of("{aerospikeConfig: {" + settings + "}}");
  }

  private static Failure byServer(JsonObject applied, JsonObject desired, String error) {
    return explain(applied, desired, FailureReason.REJECTED_BY_AEROSPIKE, error);
  }

  private static Failure explain(
      JsonObject applied, JsonObject desired, FailureReason reason, String error) {
    ClusterResource resource =
        Clusters.resource(ClusterSpec.read(desired))
            .withStatus(ClusterStatus.NONE.withAppliedSpec(applied));
    return RejectedSpec.explain(resource, List.of(), new Failure.Rejected(reason, error));
  }
}
