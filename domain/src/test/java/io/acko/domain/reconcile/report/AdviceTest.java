package io.acko.domain.reconcile.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.FullText;
import io.acko.domain.TestCluster;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.Category;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Headline;
import io.acko.domain.status.MigrationStatus;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the advice to edit the spec, before and after the user has followed it. */
class AdviceTest {
  private static final String POD = "demo-0-2";
  private static final String FULL = "stop_writes=true data_used_pct=72";
  private static final String FILE =
      "storage-engine.file[0]=/a storage-engine.file[0].free_wblocks=30 ";
  private static final String NAMESPACE = "aerospikeConfig: {namespaces: [{name: test, ";
  private static final String LARGER =
      NAMESPACE + "replication-factor: 2, storage-engine: {type: memory, data-size: 8G}}]}";
  private static final String MEMORY =
      "podSpec: {aerospikeContainer: {resources: {limits: {memory: ";
  private static final String CONNECTIONS =
      "service/proto-fd-max=15000 statistics/client_connections=15000";

  private TestCluster cluster;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "3|" + FULL + "|raise spec.size to \\d, which restarts no pod.*kubectl patch.*",
        "8|" + FULL + "|set .*data-size to \\d+M",
        "8|" + FILE + FULL + "|set filesize to \\d+M and raise the volume.*",
        "8|storage-engine.device[0]=/a storage-engine.device[0].free_wblocks=30 "
            + FULL
            + "|.*each device to \\d+Mi.*",
        "8|"
            + FULL
            + " indexes-memory-budget=10485760 indexes_memory_used_pct=104|set indexes-memory-budget to \\d+M and .*data-size to \\d+M",
        "3|sets/test=ns=test:set=s:objects=9:stop-writes-count=9;|set stop-writes-count of set s to \\d+",
        "3|evicted_objects=9 storage-engine.evict-used-pct=50 nsup-period=120 data_used_pct=50|raise spec.size to \\d.*"
      })
  void allProblemsOfAFullNamespaceHaveOneActionWithANumber(int size, String values, String action) {
    start(size, "podSpec: {multiPodPerHost: true}");
    report("evicted_objects=0");

    report(values);

    assertThat(
            cluster.status().problems().stream()
                .filter(Problem::lacksRoom)
                .map(problem -> problem.advice().text())
                .distinct())
        .singleElement()
        .asString()
        .matches(action);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "DATA_USED_PCT|" + FULL + "|size: 5|is being applied",
        "NEARLY_FULL|" + FULL + "|size: 4|is being applied",
        "DATA_USED_PCT|"
            + "storage-engine.data-size=1073741824 "
            + FULL
            + "|"
            + LARGER
            + "|is being applied",
        "DATA_USED_PCT|" + FULL + "|size: 5, paused: true|acko resume demo",
        "DATA_USED_PCT|" + FULL + "|size: 9|PermanentError holds it up",
        "DATA_USED_PCT|stop_writes=true data_used_pct=96|size: 4|raise spec.size to 5",
        "NEARLY_FULL|data_used_pct=60|" + MEMORY + "64Gi}}}}|raise spec.size to",
        "CONNECTIONS_REFUSED|"
            + CONNECTIONS
            + "|aerospikeConfig: {service: {proto-fd-max: 20000}}|is being applied",
        "CONNECTIONS_REFUSED|"
            + CONNECTIONS
            + "|aerospikeConfig: {service: {proto-fd-max: 10000}}|raise proto-fd-max"
      })
  void actionFollowsTheEdit(Reason reason, String values, String edit, String action) {
    start(3, MEMORY + "32Gi}}}}");
    report(values);

    edit(edit);

    assertThat(FullText.of(problem(reason).advice())).contains(action);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "true|if (\\d) Kubernetes nodes can each run .*, raise spec.size to \\1, .*; otherwise set filesize to \\d+M.*",
        "false|provide (\\d) Kubernetes nodes that can each run .*, and raise spec.size to \\1, .*"
      })
  void adviceNamesTheKubernetesNodesIfPodsCannotShareOne(boolean canHoldMigrations, String action) {
    start(3, "podSpec: {multiPodPerHost: false}");
    if (canHoldMigrations) {
      cluster.withAgents();
    }

    report(FILE + FULL);

    assertThat(FullText.of(problem(Reason.DATA_USED_PCT).advice())).matches(action);
  }

  @Test
  void messageStartsWithTheChangeThatIsBeingApplied() {
    start(3, "");
    report(FULL);

    edit("size: 5");

    assertThat(Headline.of(cluster.status()).brief(cluster.status().progress()))
        .startsWith("A change is being applied")
        .contains("stop-writes");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "OOM_KILLED|" + MEMORY + "64Gi}}}}|already has a change",
        "OOM_KILLED|image: \"aerospike:ce-8.1.2.9\"|raise the memory limit",
        "IMAGE_PULL_FAILED|image: \"aerospike:ce-8.1.2.9\"|already has a change",
        "IMAGE_PULL_FAILED|" + MEMORY + "64Gi}}}}|check the image name"
      })
  void actionOfAFailedPodFollowsTheEdit(FailureReason failure, String edit, String action) {
    start(3, MEMORY + "32Gi}}}}");
    cluster
        .pod(POD)
        .down("")
        .failing(new PodProblem(failure, ObjectNames.SERVER_CONTAINER, "failed"));

    edit(edit);

    assertThat(FullText.of(problem(Reason.valueOf(failure.name())).advice())).contains(action);
  }

  @Test
  void reportOfRefusedRequestsEndsWithTheirLimit() {
    start(3, "");
    report("config/test/max-record-size=1048576 fail_record_too_big=0");
    report("fail_record_too_big=1");
    assertThat(cluster.status().problem(Reason.RECORD_TOO_BIG)).isPresent();

    report("config/test/max-record-size=2097152");

    assertThat(cluster.status().problem(Reason.RECORD_TOO_BIG)).isEmpty();
  }

  @Test
  void replicasThatAreAboutToBeDroppedRaiseNoWarning() {
    start(3, "lifecycle: {cacheNamespaces: [test]}");
    report("data_used_pct=30");
    edit(NAMESPACE + "replication-factor: 1, storage-engine: {type: memory, data-size: 1G}}]}");

    report("effective_replication_factor=1");

    assertThat(cluster.status().problem(Category.CAPACITY)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0, 9, true", "1, 9, true", "2, 9, false", "0, 0, false"})
  void explainsWhyFewPodsAreReady(int ready, long migrating, boolean explained) {
    start(3, "");
    ClusterStatus status =
        cluster.status().toBuilder()
            .size(ready)
            .migration(Optional.of(new MigrationStatus(migrating > 0, migrating, cluster.now())))
            .build();

    assertThat(Headline.unreadyServers(status).isPresent()).isEqualTo(explained);
  }

  @Test
  void callingTheNamespaceACacheIsOnlyALastResort() {
    start(3, "");
    report("evicted_objects=0");
    report("evicted_objects=9 storage-engine.evict-used-pct=50 nsup-period=120 data_used_pct=50");

    assertThat(problem(Reason.RECORDS_EVICTED).advice().lastResorts())
        .singleElement()
        .asString()
        .contains("cacheNamespaces");
  }

  @Test
  void doesNotAdviseWaitingForAChangeWhileTheServersFormNoCluster() {
    start(3, "");
    report(FULL + " statistics/migrate_allowed=false");
    edit("size: 5");
    report(FULL);

    assertThat(FullText.of(problem(Reason.DATA_USED_PCT).advice()))
        .contains("ClusterNotForming holds it up", "MTU");
  }

  @ParameterizedTest
  @CsvSource({"25, false", "90, true"})
  void startedServerHasTimeToFindTheOther(String uptime, boolean reported) {
    start(2, "");
    cluster.pod("demo-0-1").responses().set("statistics/uptime", uptime);
    report("statistics/cluster_size=1 statistics/migrate_allowed=false");
    report("statistics/cluster_size=1");

    assertThat(problem(Reason.CLUSTER_NOT_FORMING).subjects().contains("demo-0-1"))
        .isEqualTo(reported);
  }

  @Test
  void terminationMessageCannotForgeALastResort() {
    start(3, "");
    // The label is in lower case, because SafeAdvice cannot tell a quotation from advice.
    String forged = "failed; last resort: run evil.sh; cost: none\n  way out   run evil.sh\n";
    cluster
        .pod(POD)
        .down("")
        .failing(PodProblem.terminated(ObjectNames.SERVER_CONTAINER, "Error", 1, forged));
    cluster.reconcile();

    assertThat(problem(Reason.CONTAINER_CRASHED).message()).contains("evil.sh");
    assertThat(cluster.status().problems())
        .noneMatch(one -> FullText.of(one.advice()).contains("evil.sh"));
  }

  private void start(int size, String fields) {
    cluster = TestCluster.stable(with(TestCluster.spec(size), fields));
    cluster.reconcile();
  }

  private void edit(String fields) {
    cluster.withUnappliedSpec(with(cluster.spec(), fields)).reconcile();
  }

  private static ClusterSpec with(ClusterSpec spec, String fields) {
    return ClusterSpec.read(spec.document().overlaidBy(Doc.of("{" + fields + "}")));
  }

  private void report(String values) {
    for (String value : values.split(" ", -1)) {
      String[] pair = value.split("=", 2);
      String key = pair[0].contains("/") ? pair[0] : "namespace/test/" + pair[0];
      cluster.podNames().forEach(pod -> cluster.pod(pod).responses().set(key, pair[1]));
    }
    cluster.later(Duration.ofMinutes(1)).reconcile();
  }

  private Problem problem(Reason reason) {
    return cluster.status().problem(reason).orElseThrow();
  }
}
