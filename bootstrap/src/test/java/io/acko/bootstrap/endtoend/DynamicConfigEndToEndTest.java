package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.testkit.aerospike.ConnectionCounters;
import io.acko.adapters.testkit.aerospike.ModelInfoResponder;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.adapters.testkit.kubelet.PodHooks;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Tests dynamic configuration changes and their rollback. */
@WithControlPlane
class DynamicConfigEndToEndTest {
  private static final String NAME = ClusterUnderLoad.NAME;
  private static final String FILES = "get-config:context=service";
  private static final String COPIES = "get-config:context=namespace;id=test";
  private static final String REFUSING = "memory-3-0-1";
  private static final String STUBBORN = "memory-3-0-0";

  /** The open file limit of each Aerospike node. */
  private final Map<String, Long> limits = new ConcurrentHashMap<>();

  private PodHooks hooks() {
    return PodHooks.none().withHosts(Machine::new);
  }

  private final class Machine implements HostEnvironment {
    private final String node;

    Machine(String node) {
      this.node = node;
    }

    @Override
    public long fileDescriptors() {
      return limits.getOrDefault(node, GOOD.fileDescriptors());
    }
  }

  @Test
  void reachesEveryServerWithoutARestart(ControlPlane controlPlane) throws InterruptedException {
    try (OperatorFixture rig = OperatorFixture.withAcceleratedTiming(controlPlane, hooks());
        ClusterUnderLoad cluster = ClusterUnderLoad.start(rig, files(16_000))) {
      long written = cluster.writes.acknowledged();

      cluster.change(files(20_000));
      cluster.awaitConverged();

      assertThat(info(rig, FILES).values()).hasSize(3).allMatch(has(20_000));
      noPodWasRestarted(cluster);
      assertThat(rig.condition(NAME, "ConfigApplied")).startsWith("True/");
      assertThat(rig.condition(NAME, "DynamicConfigDegraded")).isEmpty();
      cluster.assertServedThroughout(written);
    }
  }

  @Test
  void rollsBackRejectedChangeAndReportsDrift(ControlPlane controlPlane)
      throws InterruptedException {
    // The test must act between two reconciles, so it needs the default poll interval.
    try (OperatorFixture rig = OperatorFixture.withRealisticTiming(controlPlane, hooks());
        ClusterUnderLoad cluster = ClusterUnderLoad.start(rig, files(16_000))) {
      long written = cluster.writes.acknowledged();
      limits.put(node(rig, REFUSING), 18_000L);

      cluster.change(files(20_000));
      await("the value at " + STUBBORN)
          .atMost(OperatorFixture.TIMEOUT)
          .pollInterval(Duration.ofMillis(20))
          .until(() -> has(20_000).test(info(rig, FILES).getOrDefault(STUBBORN, "")));
      limits.put(node(rig, STUBBORN), 10_000L); // so that it cannot go back

      awaitDegraded(rig, "True/RollbackFailed");
      assertThat(rig.message(NAME, "DynamicConfigDegraded"))
          .contains(STUBBORN + " has proto-fd-max 20000 instead of 16000")
          .doesNotContain("memory-3-0-2");
      limits.remove(node(rig, STUBBORN));
      awaitDegraded(rig, "True/DynamicConfigRejected");
      assertThat(rig.message(NAME, "DynamicConfigDegraded"))
          .contains(REFUSING + " did not apply proto-fd-max 20000")
          .doesNotContain(STUBBORN);
      assertThat(info(rig, FILES).values()).hasSize(3).allMatch(has(16_000));
      assertThat(rig.condition(NAME, "ConfigApplied")).startsWith("False/");

      rig.applyText(files(16_000));
      cluster.awaitConverged();

      assertThat(rig.condition(NAME, "DynamicConfigDegraded")).isEmpty();
      noPodWasRestarted(cluster);
      cluster.assertServedThroughout(written);
    }
  }

  /** Different replication factors within a cluster stall its migrations. */
  @Test
  void setsReplicationFactorDynamicallyBeforeAnyRestart(ControlPlane controlPlane)
      throws InterruptedException {
    try (OperatorFixture rig = OperatorFixture.withAcceleratedTiming(controlPlane, hooks());
        ClusterUnderLoad cluster = ClusterUnderLoad.start(rig, ClusterUnderLoad.yaml())) {
      long written = cluster.writes.acknowledged();

      cluster.change(ClusterUnderLoad.yaml("replication-factor: 2", "replication-factor: 3"));
      await("the new replication factor on every node")
          .atMost(OperatorFixture.TIMEOUT)
          .pollInterval(Duration.ofMillis(50))
          .until(
              () ->
                  info(rig, COPIES).values().stream()
                          .filter(answer -> answer.contains("replication-factor=3;"))
                          .count()
                      == 3);
      assertThat(cluster.pods.recreations().values()).containsExactly(0, 0, 0);
      cluster.awaitConverged();

      assertThat(cluster.pods.recreations().values()).containsExactly(1, 1, 1);
      assertThat(cluster.pods.minAvailable()).isEqualTo(2);
      assertThat(info(rig, COPIES).values())
          .allMatch(answer -> answer.contains("replication-factor=3;"));
      cluster.assertServedThroughout(written);
    }
  }

  private static void noPodWasRestarted(ClusterUnderLoad cluster) {
    assertThat(cluster.pods.recreations().values()).containsExactly(0, 0, 0);
    assertThat(cluster.pods.minAvailable()).isEqualTo(3);
  }

  private static void awaitDegraded(OperatorFixture rig, String how) {
    rig.awaitStatus(NAME, how, r -> r.condition(NAME, "DynamicConfigDegraded").equals(how));
  }

  private static String files(int number) {
    return ClusterUnderLoad.yaml(
        "  size: 3\n",
        "  size: 3\n  enableDynamicConfigUpdate: true\n",
        "  podSpec:\n",
        "  podSpec:\n    multiPodPerHost: false\n",
        "    service:\n",
        "    service:\n      proto-fd-max: " + number + "\n");
  }

  private static String node(OperatorFixture rig, String pod) {
    return rig.client
        .pods()
        .inNamespace(rig.namespace.name())
        .withName(pod)
        .get()
        .getSpec()
        .getNodeName();
  }

  /** Returns each Aerospike node's response, by pod name. */
  private static Map<String, String> info(OperatorFixture rig, String command) {
    Map<String, String> answers = new TreeMap<>();
    rig.machines
        .kubelet()
        .memberships(rig.namespace.name())
        .forEach(
            (pod, server) ->
                answers.put(
                    pod, new ModelInfoResponder(server, new ConnectionCounters()).answer(command)));
    return answers;
  }

  private static Predicate<String> has(int files) {
    return answer -> (";" + answer + ";").contains(";proto-fd-max=" + files + ";");
  }
}
