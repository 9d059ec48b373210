package io.acko.domain.policy.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.aerospike.info.SetConfigCommand;
import io.acko.domain.observation.AppliedSettings;
import io.acko.domain.observation.AppliedSettings.Setting;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.DynamicConfigRollout;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a server gets after its container has restarted without the pod's settings. */
class RestartedServerPolicyTest {
  private static final String POD = "demo-0-1";
  private static final String SET = "set-config:context=namespace;namespace=test;";
  private static final Setting THRESHOLD =
      new Setting("namespace/test/storage-engine", "evict-used-pct", "60");
  private static final String RUNNING_THRESHOLD = "config/test/storage-engine.evict-used-pct";

  private final TestCluster cluster = TestCluster.stable(3);
  private final TestCluster.Pod pod = cluster.pod(POD);

  @Test
  void sendsTheValuesOnceForEachStart() {
    apply("run-1", THRESHOLD);
    pod.responses().set(RUNNING_THRESHOLD, "4");
    assertThat(actions()).as("a value that was set by hand").isEmpty();

    pod.restartContainer();
    assertThat(actions()).containsExactly(SET + "evict-used-pct=60");

    pod.responses().set(RUNNING_THRESHOLD, "60");
    assertThat(actions()).containsExactly(ObjectNames.DYNAMIC_CONFIG_RUN_ID + "=run-2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"{paused: true}", "{size: 99}"})
  void sendsTheValuesWhileTheSpecIsNotApplied(String patch) {
    cluster.reconcile();
    apply("run-0", THRESHOLD);
    pod.responses().set(RUNNING_THRESHOLD, "4");
    cluster.withUnappliedSpec(
        ClusterSpec.read(cluster.spec().document().overlaidBy(Doc.of(patch))));

    assertThat(describe(cluster.reconcile().plan().steps())).contains(SET + "evict-used-pct=60");
  }

  @Test
  void sendsTheValuesInAnOrderThatTheServerAccepts() {
    apply(
        "run-0",
        new Setting("namespace/test", "default-ttl", "60"),
        new Setting("namespace/test", "nsup-period", "5"));
    pod.responses().set("config/test/default-ttl", "0").set("config/test/nsup-period", "0");

    assertThat(actions()).containsExactly(SET + "nsup-period=5", SET + "default-ttl=60");
  }

  @Test
  void sendsLogLevelsWithoutReadingThem() {
    apply("run-0", new Setting("logging/0", "context", "any=warning,hb=debug"));

    assertThat(actions())
        .containsExactly(
            "log-set:id=0;any=warning",
            "log-set:id=0;hb=debug",
            ObjectNames.DYNAMIC_CONFIG_RUN_ID + "=run-1");
  }

  @Test
  void waitsForAServerThatHasNotReportedTheValue() {
    apply("run-0", THRESHOLD);
    assertThat(actions()).isEmpty();

    pod.unreachable();
    assertThat(actions()).isEmpty();
  }

  @Test
  void doesNotEndAHold() {
    apply("run-0", new Setting("service", "migrate-threads", "4"), THRESHOLD);
    cluster.withAgents().without("demo-0-2").joined("A1");
    pod.responses()
        .set(RUNNING_THRESHOLD, "4")
        .set("service/migrate-threads", "0")
        .set("service/migrate-max-num-incoming", "0");
    assertThat(actions()).containsExactly(SET + "evict-used-pct=60");

    pod.responses().set(RUNNING_THRESHOLD, "60");
    assertThat(actions()).as("the run is not recorded during the hold").isEmpty();
  }

  @Test
  void leavesASettingToTheRolloutThatChangesIt() {
    apply("run-0", THRESHOLD);
    pod.responses().set(RUNNING_THRESHOLD, "70");
    SortedMap<String, String> previous = new TreeMap<>(Map.of(SET + "evict-used-pct=", "60"));
    DynamicConfigRollout rollout =
        new DynamicConfigRollout(
            "next",
            DynamicConfigRollout.Stage.APPLYING,
            1,
            cluster.safety().uids(List.of(POD)),
            new TreeMap<>(),
            new TreeMap<>(Map.of(POD, previous)),
            new TreeMap<>(),
            cluster.now());
    cluster.operatorState(cluster.operatorState().withDynamicConfig(Optional.of(rollout)));

    assertThat(actions()).isEmpty();
  }

  private void apply(String run, Setting... settings) {
    String hash = cluster.observed().pod(POD).orElseThrow().runningHash();
    pod.marked(hash, new AppliedSettings(hash, run, List.of(settings)));
  }

  private List<String> actions() {
    return new RestartedServerPolicy().evaluate(cluster.context())
            instanceof PolicyResult.Apply apply
        ? describe(apply.steps())
        : List.of();
  }

  private static List<String> describe(List<WriteStep> steps) {
    List<String> actions = new ArrayList<>();
    for (WriteStep step : steps) {
      if (step instanceof WriteStep.Annotate annotate) {
        actions.add(annotate.annotation() + "=" + annotate.value());
      } else if (step instanceof WriteStep.SendInfoCommands send) {
        for (AdminCommand command : send.commands()) {
          if (command instanceof AdminCommand.SetConfig(SetConfigCommand change)) {
            actions.add(change.text());
          }
        }
      }
    }
    return actions;
  }
}
