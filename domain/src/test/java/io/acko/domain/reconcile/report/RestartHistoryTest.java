package io.acko.domain.reconcile.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonValue;
import io.acko.domain.plan.Step;
import io.acko.domain.policy.Shrinking;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.PodRestart;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each restart is told once, with what caused it, and the latest ten are kept. */
class RestartHistoryTest {
  private static final Duration WHILE = Duration.ofMinutes(2);
  private int keys;

  @Test
  void aRestartIsToldWithTheFieldsThatMadeIt() {
    TestCluster world = reached();
    world.wanting(TestCluster.changed(world.spec()));
    restart(world);
    assertThat(last(world).cause()).isEqualTo("aerospikeConfig.service.proto-fd-max");

    world = reached();
    world.wanting(
        ClusterSpec.read(
            world.spec().document().with("image", JsonValue.of("aerospike:ce-8.1.2.0"))));
    restart(world);
    assertThat(last(world).cause()).isEqualTo("image");
    assertThat(last(world).pod()).isEqualTo("demo-0-2");
  }

  @Test
  void aRestartByOthersIsToldAsOne() {
    TestCluster world = reached();
    comesAnew(world, "demo-0-1");
    assertThat(last(world).cause()).contains("somebody else");

    world.pod("demo-0-0").down("OOMKilled");
    world.pass();
    world.pass();
    assertThat(last(world).cause()).isEqualTo("its server ended: OOMKilled");
    assertThat(world.status().restarts()).as("each once").hasSize(2);
  }

  @Test
  void theLatestTenAreKeptAndAQuietClusterWritesNothing() {
    TestCluster world = reached();
    for (int i = 0; i < 12; i++) {
      comesAnew(world, "demo-0-" + i % 3);
    }
    List<PodRestart> restarts = world.status().restarts();
    assertThat(restarts).hasSize(RestartHistory.LENGTH);
    assertThat(restarts).extracting(PodRestart::uid).doesNotHaveDuplicates();
    assertThat(restarts.getFirst().pod()).isEqualTo("demo-0-2");

    var before = world.status();
    world.later(Duration.ofHours(1)).pass();
    assertThat(world.status()).isEqualTo(before);
  }

  /** A cluster whose spec was brought about. */
  private static TestCluster reached() {
    TestCluster world = TestCluster.calm(3);
    for (int i = 0; i < 5; i++) {
      world.pass();
      world.later(Duration.ofMinutes(1));
    }
    assertThat(world.status().appliedSpec()).isPresent();
    return world;
  }

  private void restart(TestCluster world) {
    Step.RestartPod taken = (Step.RestartPod) Shrinking.next(world, WHILE).getLast();
    comesAnew(world, taken.pod());
  }

  private void comesAnew(TestCluster world, String pod) {
    keys++;
    world.born(pod, 0, "AB" + keys);
    world.joined("AB" + keys);
    for (int i = 0; i < 4; i++) {
      world.pass();
      world.later(Duration.ofSeconds(10));
    }
  }

  private static PodRestart last(TestCluster world) {
    return world.status().restarts().getFirst();
  }
}
