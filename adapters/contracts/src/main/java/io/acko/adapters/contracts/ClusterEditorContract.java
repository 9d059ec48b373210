package io.acko.adapters.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.kubernetes.ClusterEditor;
import io.acko.domain.failure.FailureKind;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.Uid;
import org.junit.jupiter.api.Test;

/** The contract of every {@link ClusterEditor} implementation. */
public abstract class ClusterEditorContract {

  protected abstract ContractEnvironment environment();

  protected abstract ClusterEditor editor();

  @Test
  void replacesSpecAndIncrementsGeneration() {
    ClusterResource cluster = environment().createCluster();

    StepOutcome outcome = editor().edit(cluster.key(), seen(cluster), paused(cluster));

    ClusterResource now = environment().cluster(cluster.key()).orElseThrow();
    assertThat(outcome).isEqualTo(new StepOutcome.Done(now.version()));
    assertThat(now.spec().paused()).isTrue();
    assertThat(now.spec().size()).isEqualTo(1);
    assertThat(now.generation()).isEqualTo(cluster.generation() + 1);
  }

  @Test
  void keepsConcurrentlyModifiedResource() {
    ClusterResource cluster = environment().createCluster();
    environment().touch(cluster.key());

    assertThat(editor().edit(cluster.key(), seen(cluster), paused(cluster)))
        .isInstanceOf(StepOutcome.Conflict.class);

    assertThat(environment().cluster(cluster.key()).orElseThrow().spec().paused()).isFalse();
  }

  @Test
  void keepsRecreatedResource() {
    ClusterResource cluster = environment().createCluster();
    ClusterResource other = environment().recreate(cluster.key());

    StepOutcome outcome =
        editor()
            .edit(
                cluster.key(),
                new WritePrecondition(new Uid("gone"), other.version()),
                paused(cluster));

    assertThat(outcome).isInstanceOf(StepOutcome.Conflict.class);
    assertThat(environment().cluster(cluster.key()).orElseThrow().spec().paused()).isFalse();
  }

  @Test
  void missingResourceIsTransientFailure() {
    ClusterResource cluster = environment().createCluster();
    ClusterKey none = new ClusterKey(cluster.key().namespace(), "missing");

    assertThat(editor().edit(none, seen(cluster), paused(cluster)))
        .isInstanceOfSatisfying(
            StepOutcome.Failed.class,
            failed -> assertThat(failed.failure().kind()).isEqualTo(FailureKind.TRANSIENT));
  }

  private static WritePrecondition seen(ClusterResource cluster) {
    return new WritePrecondition(cluster.uid(), cluster.version());
  }

  private static JsonObject paused(ClusterResource cluster) {
    return cluster.rawSpec().with("paused", JsonValue.of(true));
  }
}
