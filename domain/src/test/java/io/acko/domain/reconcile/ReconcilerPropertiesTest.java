package io.acko.domain.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Statuses;
import io.acko.domain.TestCluster;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.json.JsonValue;
import io.acko.domain.plan.Step;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Whole passes in every world of three pods, each current or not, and ready, unready or silent. */
class ReconcilerPropertiesTest {
  private static final String FILES = "set-config:context=service;proto-fd-max=";
  private static final String OLD = "15000";
  private static final String NEW = "20000";
  private static final int PASSES = 6;

  enum Wish {
    ROLL,
    SHRINK,
    LIVE
  }

  private enum Health {
    READY,
    UNREADY,
    SILENT
  }

  private enum Event {
    RESTARTED,
    MENDED,
    SHRUNK,
    TOLD,
    MARKED,
    COMPLETED
  }

  private record Pod(String name, boolean current, Health health) {}

  @ParameterizedTest
  @EnumSource
  void noPassTakesOrClaimsMoreThanItKnowsToBeRight(Wish wish) {
    Set<Event> met = EnumSet.noneOf(Event.class);
    for (Pod first : states("demo-0-0")) {
      for (Pod second : states("demo-0-1")) {
        for (Pod third : states("demo-0-2")) {
          List<Pod> pods = List.of(first, second, third);
          Set<Event> events = new Play(wish, pods, true).run();
          met.addAll(events);
          if (events.contains(Event.TOLD)) {
            met.addAll(new Play(wish, pods, false).run());
          }
        }
      }
    }
    assertThat(met)
        .as("what occurs in some world")
        .containsAll(
            switch (wish) {
              case ROLL -> List.of(Event.RESTARTED, Event.MENDED, Event.COMPLETED);
              case SHRINK -> List.of(Event.SHRUNK);
              case LIVE -> List.of(Event.TOLD, Event.MARKED, Event.COMPLETED);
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

  private static TestCluster world(Wish wish, List<Pod> pods) {
    ClusterSpec before =
        ClusterSpec.read(
            TestCluster.spec(3)
                .document()
                .with("enableDynamicConfigUpdate", JsonValue.of(wish == Wish.LIVE)));
    TestCluster world = TestCluster.calm(before);
    world
        .status(Statuses.applied(world.status(), before.document()))
        .wanting(TestCluster.changed(before));
    for (Pod pod : pods) {
      if (pod.current()) {
        world.born(pod.name(), 0, TestCluster.KEY);
      }
      world.pod(pod.name()).has(FILES, pod.current() ? NEW : OLD);
      if (pod.health() == Health.UNREADY) {
        world.pod(pod.name()).down("CrashLoopBackOff");
      }
    }
    if (pods.stream().anyMatch(pod -> pod.health() != Health.UNREADY)) {
      world.joined("5EEE");
    }
    pods.stream()
        .filter(pod -> pod.health() == Health.SILENT)
        .forEach(pod -> world.pod(pod.name()).silent().forgets(FILES));
    return wish == Wish.SHRINK
        ? world.wantingOnly(ClusterSpec.read(world.spec().document().with("size", JsonValue.of(2))))
        : world;
  }

  /** One world until a pod is taken. Servers say yes to every order; not all of them obey. */
  private static final class Play {
    private final List<Pod> pods;
    private final boolean obeying;
    private final TestCluster world;
    private final Set<String> marked = new TreeSet<>();
    private final List<String> taken = new ArrayList<>();
    private final Set<Event> met = EnumSet.noneOf(Event.class);

    Play(Wish wish, List<Pod> pods, boolean obeying) {
      this.pods = pods;
      this.obeying = obeying;
      this.world = world(wish, pods);
    }

    Set<Event> run() {
      for (int i = 0; i < PASSES && taken.isEmpty(); i++) {
        List<String> readBack =
            world.podNames().stream()
                .filter(pod -> world.pod(pod).setting(FILES).equals(NEW))
                .toList();
        world.pass().plan().steps().forEach(step -> happens(step, readBack));
        assertThat(taken).as("taken of %s", pods).hasSizeLessThan(2);
        if (world.status().phase().equals(Optional.of(ClusterPhase.COMPLETED))) {
          met.add(Event.COMPLETED);
          assertThat(pods)
              .as("completed")
              .hasSize(world.spec().size())
              .allMatch(pod -> pod.current() || marked.contains(pod.name()));
        }
        world.later(Duration.ofSeconds(6L << i));
      }
      return met;
    }

    private void happens(Step step, List<String> readBack) {
      switch (step) {
        case Step.RestartPod one -> take(one.pod(), Event.RESTARTED);
        case Step.Delete one when world.podNames().contains(one.target().name()) ->
            take(one.target().name(), Event.MENDED);
        case Step.Scale one when one.disrupts() ->
            pods.subList(one.replicas(), one.from()).forEach(pod -> take(pod.name(), Event.SHRUNK));
        case Step.SendInfoCommands one ->
            one.nodes().forEach(node -> one.orders().forEach(order -> tell(node.pod(), order)));
        case Step.RecordConfigHash one -> {
          assertThat(readBack).as("read back of %s", pods).contains(one.pod());
          world.pod(one.pod()).marked(one.configHash(), one.process());
          marked.add(one.pod());
          met.add(Event.MARKED);
        }
        default -> {}
      }
    }

    private void take(String name, Event how) {
      met.add(how);
      taken.add(name);
      if (pods.stream()
          .anyMatch(pod -> pod.name().equals(name) && pod.health() != Health.UNREADY)) {
        assertThat(pods)
            .as("when %s is taken", name)
            .allMatch(pod -> pod.name().equals(name) || pod.health() == Health.READY);
      }
    }

    private void tell(String pod, AdminCommand order) {
      if (order instanceof AdminCommand.SetConfig(var change) && change.text().startsWith(FILES)) {
        met.add(Event.TOLD);
        if (obeying && world.pod(pod).isAnswering()) {
          world.pod(pod).has(FILES, change.text().substring(FILES.length()));
        }
      }
    }
  }
}
