package io.acko.domain.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Statuses;
import io.acko.domain.TestCluster;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.json.JsonValue;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Reconciles every combination of three pods: current or outdated; ready, unready or unreachable.
 */
@Tag("nightly")
class ReconcilerPropertiesTest {
  private static final String SET_FD_MAX = "set-config:context=service;proto-fd-max=";
  private static final String OLD = "15000";
  private static final String NEW = "20000";
  private static final int RECONCILES = 6;

  enum Change {
    ROLLING_RESTART,
    SCALE_DOWN,
    DYNAMIC_CONFIG
  }

  private enum Health {
    READY,
    UNREADY,
    UNREACHABLE
  }

  private enum Event {
    RESTARTED,
    REPAIRED,
    SCALED_DOWN,
    COMMAND_SENT,
    HASH_RECORDED,
    COMPLETED
  }

  private record Pod(String name, boolean current, Health health) {}

  @ParameterizedTest
  @EnumSource
  void disruptsSafelyAndReportsCompletionAccurately(Change change) {
    Set<Event> seen = EnumSet.noneOf(Event.class);
    for (Pod first : states("demo-0-0")) {
      for (Pod second : states("demo-0-1")) {
        for (Pod third : states("demo-0-2")) {
          List<Pod> pods = List.of(first, second, third);
          Set<Event> events = new Scenario(change, pods, true).run();
          seen.addAll(events);
          if (events.contains(Event.COMMAND_SENT)) {
            seen.addAll(new Scenario(change, pods, false).run());
          }
        }
      }
    }
    assertThat(seen)
        .as("events across all combinations")
        .containsAll(
            switch (change) {
              case ROLLING_RESTART -> List.of(Event.RESTARTED, Event.REPAIRED, Event.COMPLETED);
              case SCALE_DOWN -> List.of(Event.SCALED_DOWN);
              case DYNAMIC_CONFIG ->
                  List.of(Event.COMMAND_SENT, Event.HASH_RECORDED, Event.COMPLETED);
            });
  }

  private static List<Pod> states(String name) {
    List<Pod> all = new ArrayList<>();
    for (Health health : Health.values()) {
      all.add(new Pod(name, true, health));
      all.add(new Pod(name, false, health));
    }
    return all;
  }

  private static TestCluster cluster(Change change, List<Pod> pods) {
    ClusterSpec before =
        ClusterSpec.read(
            TestCluster.spec(3)
                .document()
                .with("enableDynamicConfigUpdate", JsonValue.of(change == Change.DYNAMIC_CONFIG)));
    TestCluster cluster = TestCluster.stable(before);
    cluster
        .status(Statuses.applied(cluster.status(), before.document()))
        .withSpec(TestCluster.changed(before));
    for (Pod pod : pods) {
      if (pod.current()) {
        cluster.addPod(pod.name(), 0, TestCluster.KEY);
      }
      cluster.pod(pod.name()).has(SET_FD_MAX, pod.current() ? NEW : OLD);
      if (pod.health() == Health.UNREADY) {
        cluster.pod(pod.name()).down("CrashLoopBackOff");
      }
    }
    if (pods.stream().anyMatch(pod -> pod.health() != Health.UNREADY)) {
      cluster.joined("5EEE");
    }
    pods.stream()
        .filter(pod -> pod.health() == Health.UNREACHABLE)
        .forEach(pod -> cluster.pod(pod.name()).unreachable().forgets(SET_FD_MAX));
    return change == Change.SCALE_DOWN
        ? cluster.withUnappliedSpec(
            ClusterSpec.read(cluster.spec().document().with("size", JsonValue.of(2))))
        : cluster;
  }

  /**
   * Runs one combination until a pod is disrupted. Nodes acknowledge every command but may ignore
   * it.
   */
  private static final class Scenario {
    private final List<Pod> pods;
    private final boolean appliesCommands;
    private final TestCluster cluster;
    private final Set<String> marked = new TreeSet<>();
    private final List<String> disrupted = new ArrayList<>();
    private final Set<Event> seen = EnumSet.noneOf(Event.class);

    Scenario(Change change, List<Pod> pods, boolean appliesCommands) {
      this.pods = pods;
      this.appliesCommands = appliesCommands;
      this.cluster = cluster(change, pods);
    }

    Set<Event> run() {
      for (int i = 0; i < RECONCILES && disrupted.isEmpty(); i++) {
        List<String> readBack =
            cluster.podNames().stream()
                .filter(pod -> cluster.pod(pod).setting(SET_FD_MAX).equals(NEW))
                .toList();
        cluster.reconcile().plan().steps().forEach(step -> simulate(step, readBack));
        assertThat(disrupted).as("disrupted pods of %s", pods).hasSizeLessThan(2);
        if (cluster.status().phase().equals(Optional.of(ClusterPhase.COMPLETED))) {
          seen.add(Event.COMPLETED);
          assertThat(pods)
              .as("completed")
              .hasSize(cluster.spec().size())
              .allMatch(pod -> pod.current() || marked.contains(pod.name()));
        }
        cluster.later(Duration.ofSeconds(6L << i));
      }
      return seen;
    }

    private void simulate(WriteStep step, List<String> readBack) {
      switch (step) {
        case WriteStep.RestartPod one -> disrupt(one.pod(), Event.RESTARTED);
        case WriteStep.Delete one when cluster.podNames().contains(one.target().name()) ->
            disrupt(one.target().name(), Event.REPAIRED);
        case WriteStep.Scale one when one.disrupts() ->
            pods.subList(one.replicas(), one.from())
                .forEach(pod -> disrupt(pod.name(), Event.SCALED_DOWN));
        case WriteStep.SendInfoCommands one ->
            one.nodes()
                .forEach(node -> one.commands().forEach(command -> send(node.pod(), command)));
        case WriteStep.RecordSettings one when isUnready(one.pod()) ->
            recordForUnreadyPod(one, readBack);
        case WriteStep.RecordSettings one -> {
          assertThat(readBack)
              .as("pods that reported the new value, of %s", pods)
              .contains(one.pod());
          cluster.pod(one.pod()).marked(one.configHash(), one.settings());
          marked.add(one.pod());
          seen.add(Event.HASH_RECORDED);
        }
        default -> {}
      }
    }

    /**
     * An unready pod cannot report a value. It gets the value for its next start once the running
     * servers have accepted it, but it must not count as up to date.
     */
    private void recordForUnreadyPod(WriteStep.RecordSettings step, List<String> readBack) {
      assertThat(readBack)
          .as("pods that reported the new value, of %s", pods)
          .containsAll(
              pods.stream().filter(pod -> pod.health() == Health.READY).map(Pod::name).toList())
          .anyMatch(pod -> !isUnready(pod));
      assertThat(step.configHash())
          .as("the hash recorded on the unready pod %s, of %s", step.pod(), pods)
          .isEqualTo(cluster.observed().pod(step.pod()).orElseThrow().revision().configHash());
      cluster.pod(step.pod()).marked(step.configHash(), step.settings());
    }

    private boolean isUnready(String name) {
      return pods.stream()
          .anyMatch(pod -> pod.name().equals(name) && pod.health() == Health.UNREADY);
    }

    private void disrupt(String name, Event how) {
      seen.add(how);
      disrupted.add(name);
      if (!isUnready(name)) {
        assertThat(pods)
            .as("pods when %s is disrupted", name)
            .allMatch(pod -> pod.name().equals(name) || pod.health() == Health.READY);
      }
    }

    private void send(String pod, AdminCommand command) {
      if (command instanceof AdminCommand.SetConfig(var change)
          && change.text().startsWith(SET_FD_MAX)) {
        seen.add(Event.COMMAND_SENT);
        if (appliesCommands && cluster.pod(pod).isAnswering()) {
          cluster.pod(pod).has(SET_FD_MAX, change.text().substring(SET_FD_MAX.length()));
        }
      }
    }
  }
}
