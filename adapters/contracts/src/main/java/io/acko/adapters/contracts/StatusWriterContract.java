package io.acko.adapters.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.kubernetes.StatusWriter;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The contract of every {@link StatusWriter} implementation. */
public abstract class StatusWriterContract {
  private static final ClusterStatus PROGRESSING = status(ClusterPhase.IN_PROGRESS, 0);
  private static final ClusterStatus COMPLETED = status(ClusterPhase.COMPLETED, 1);

  protected abstract ContractEnvironment environment();

  protected abstract StatusWriter writer();

  @Test
  void writesStatus() {
    ClusterResource cluster = environment().createCluster();

    ResourceVersion version = done(writer().update(cluster, cluster.version(), COMPLETED));

    ClusterResource now = reload(cluster);
    assertThat(now.version()).isEqualTo(version);
    assertThat(now.status()).isEqualTo(COMPLETED);
    assertThat(now.generation()).isEqualTo(cluster.generation());
    assertThat(now.spec()).isEqualTo(cluster.spec());
  }

  @Test
  void replacesWholeStatus() {
    ClusterResource cluster = environment().createCluster();
    ResourceVersion first = done(writer().update(cluster, cluster.version(), COMPLETED));

    done(writer().update(cluster, first, ClusterStatus.NONE));

    assertThat(reload(cluster).status()).isEqualTo(ClusterStatus.NONE);
  }

  @Test
  void removesFieldsOfEarlierOperator() {
    ClusterResource cluster = environment().createCluster();
    environment().writeStatus(cluster.key(), COMPLETED);

    done(writer().update(cluster, reload(cluster).version(), ClusterStatus.NONE));

    assertThat(reload(cluster).status()).isEqualTo(ClusterStatus.NONE);
  }

  @Test
  void equalStatusChangesNothing() {
    ClusterResource cluster = environment().createCluster();
    ResourceVersion first = done(writer().update(cluster, cluster.version(), COMPLETED));

    StepOutcome again = writer().update(cluster, first, COMPLETED);

    assertThat(again).isEqualTo(new StepOutcome.Unchanged());
    assertThat(reload(cluster).version()).isEqualTo(first);
  }

  @Test
  @Tag("F007")
  void staleVersionIsConflict() {
    ClusterResource cluster = environment().createCluster();
    environment().touch(cluster.key());
    ResourceVersion now = reload(cluster).version();
    done(writer().update(cluster, now, COMPLETED));

    assertThat(writer().update(cluster, cluster.version(), PROGRESSING))
        .isInstanceOf(StepOutcome.Conflict.class);

    assertThat(reload(cluster).status()).isEqualTo(COMPLETED);
  }

  @Test
  void recreatedResourceIsConflict() {
    ClusterResource cluster = environment().createCluster();
    environment().recreate(cluster.key());

    assertThat(writer().update(cluster, cluster.version(), COMPLETED))
        .isInstanceOf(StepOutcome.Conflict.class);

    assertThat(reload(cluster).status()).isEqualTo(ClusterStatus.NONE);
  }

  @Test
  void deletedResourceIsConflict() {
    ClusterResource cluster = environment().createCluster();
    environment().deleteCluster(cluster.key());

    assertThat(writer().update(cluster, cluster.version(), COMPLETED))
        .isInstanceOf(StepOutcome.Conflict.class);

    assertThat(environment().cluster(cluster.key())).isEmpty();
  }

  private ClusterResource reload(ClusterResource cluster) {
    return environment().cluster(cluster.key()).orElseThrow();
  }

  private static ClusterStatus status(ClusterPhase phase, int size) {
    Instant since = Instant.parse("2026-01-02T03:04:05Z");
    Condition ready =
        new Condition(
            ConditionType.READY, Condition.Status.of(size > 0), "Tested", "test message", 1, since);
    return ClusterStatus.builder()
        .phase(Optional.of(phase))
        .phaseReason("tested")
        .size(size)
        .health("1/1")
        .conditions(new TreeMap<>(Map.of(ConditionType.READY, ready)))
        .observedGeneration(1)
        .selector("app.kubernetes.io/name=aerospike-cluster")
        .operatorVersion("0.1.0")
        .lastReconcileTime(Optional.of(since))
        .aerospikeClusterSize(Optional.of(size))
        .build();
  }

  private static ResourceVersion done(StepOutcome outcome) {
    assertThat(outcome).isInstanceOf(StepOutcome.Done.class);
    return ((StepOutcome.Done) outcome).version();
  }
}
