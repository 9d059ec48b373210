package io.acko.domain.policy.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.aerospike.info.CommitLevel;
import io.acko.domain.aerospike.info.SetConfigCommand;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AppliedSettings;
import io.acko.domain.observation.AppliedSettings.Setting;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterSpec;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which running servers are told to commit all replicas of a write. */
class NamespaceDefaultsPolicyTest {
  private static final String LEVEL = "config/test/write-commit-level-override";
  private static final String POD = "demo-0-1";

  private final TestCluster cluster =
      TestCluster.stable(Clusters.persistent(3)).withPvcs().reporting(LEVEL, "all");

  @ParameterizedTest
  @CsvSource({"off, true", "all, false", "master, false"})
  void changesOnlyTheDefaultOfTheServer(String level, boolean isChanged) {
    cluster.pod(POD).responses().set(LEVEL, level);

    assertThat(changedPods()).isEqualTo(isChanged ? List.of(POD) : List.of());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{lifecycle: {onPlannedRestart: Keep}}",
        "{lifecycle: {cacheNamespaces: [test]}}",
        """
        {aerospikeConfig: {namespaces: [{name: test, replication-factor: 2, write-commit-level-override: 'off',
          storage-engine: {type: device, file: /opt/aerospike/data/test.dat, filesize: 2G}}]}}
        """
      })
  void specCanLeaveTheChoiceToTheClients(String edit) {
    cluster.withSpec(ClusterSpec.read(cluster.spec().document().overlaidBy(Doc.of(edit))));
    cluster.reporting(LEVEL, "off");

    assertThat(changedPods()).isEmpty();
  }

  @Test
  void keepsAValueThatARolloutHasApplied() {
    String hash = cluster.observed().pod(POD).orElseThrow().runningHash();
    Setting off = new Setting("namespace/test", CommitLevel.SETTING, CommitLevel.OFF);
    cluster.pod(POD).marked(hash, new AppliedSettings(hash, "run-1", List.of(off)));
    cluster.pod(POD).responses().set(LEVEL, "off");

    assertThat(changedPods()).isEmpty();
  }

  private List<String> changedPods() {
    return cluster.reconcile().plan().steps().stream()
        .flatMap(
            step ->
                step instanceof WriteStep.SendInfoCommands send && commitsAll(send)
                    ? send.nodes().stream()
                    : Stream.empty())
        .map(AerospikeEndpoint::pod)
        .toList();
  }

  private static boolean commitsAll(WriteStep.SendInfoCommands send) {
    return send.commands().stream()
        .anyMatch(
            command ->
                command instanceof AdminCommand.SetConfig(SetConfigCommand change)
                    && change.text().endsWith("namespace=test;write-commit-level-override=all"));
  }
}
