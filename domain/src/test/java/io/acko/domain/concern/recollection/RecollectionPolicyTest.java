package io.acko.domain.concern.recollection;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.SmallWorld;
import io.acko.domain.cluster.ClusterSpec;
import io.acko.domain.concern.Shrinking;
import io.acko.domain.document.MapValue;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RecollectionPolicyTest {
  private static final Duration WHILE = Duration.ofMinutes(2);

  /** As after a restore from a backup: what a status says is in none. */
  @Test
  void aClusterWhoseStatusIsLostWhileItSleepsWakesAsItFellAsleep() {
    MapValue wish = MapValue.build().put("hibernated", true).build();
    ClusterSpec asleep = ClusterSpec.read(Clusters.kept(3).document().with("lifecycle", wish));
    SmallWorld world = SmallWorld.calm(Clusters.kept(3)).claimed().wanting(asleep);
    Shrinking.next(world, WHILE);
    world.replicas("demo-0", 0);
    world.podNames().forEach(world::without);
    Shrinking.next(world, WHILE);

    world.status(ClusterStatus.NONE).wantingOnly(Clusters.kept(5)).pass();
    assertThat(world.replicasOf("demo-0")).as("first it is written down again").isZero();
    assertThat(world.ledger().hibernation().orElseThrow().served()).hasSize(3);
    world.pass();

    assertThat(world.replicasOf("demo-0")).isEqualTo(3);
  }
}
