package io.acko.bootstrap.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.kubernetes.informer.ChangeListener;
import io.acko.adapters.kubernetes.informer.ClusterWatch;
import io.acko.adapters.kubernetes.leader.LeaderElection;
import io.acko.adapters.webhook.server.WebhookServer;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ProcessHealthTest {

  private record Watch(boolean synced, Optional<String> staleObject) implements ClusterWatch {
    @Override
    public List<List<String>> unreadable() {
      return List.of();
    }

    @Override
    public void start(ChangeListener listener) {}

    @Override
    public Optional<String> syncError() {
      return synced ? Optional.empty() : Optional.of("no CRD");
    }

    @Override
    public boolean isWatching() {
      return synced;
    }

    @Override
    public SortedMap<String, Duration> ages() {
      return Collections.emptySortedMap();
    }

    @Override
    public boolean contains(ClusterKey key) {
      return true;
    }

    @Override
    public List<ObservedCluster> clusters() {
      return List.of();
    }

    @Override
    public void onBackupChange(Consumer<BackupResource> listener) {}

    @Override
    public List<BackupResource> backups() {
      return List.of();
    }

    @Override
    public void close() {}
  }

  private static final Optional<String> NOTHING = Optional.empty();

  private record Election(Optional<String> notReadyReason) implements LeaderElection {
    @Override
    public void start(Runnable started, Runnable lost) {}

    @Override
    public void close() {}
  }

  private record Webhook() implements WebhookServer {
    @Override
    public void start() {}

    @Override
    public Optional<String> notReadyReason() {
      return Optional.empty();
    }

    @Override
    public void close() {}
  }

  @Test
  @Tag("B131")
  @Tag("F167")
  void followerIsReady() {
    try (VirtualThreadReconcileExecutor idle = idle()) {
      assertThat(health(new Watch(true, NOTHING), idle).readinessFailure()).isEmpty();
      assertThat(health(new Watch(false, NOTHING), idle).readinessFailure()).contains("no CRD");
    }
  }

  @Test
  void replicaWithoutLeasePermissionIsAliveButNotReady() {
    try (VirtualThreadReconcileExecutor idle = idle()) {
      ProcessHealth health =
          new ProcessHealth(
              new Watch(true, NOTHING),
              idle::isAlive,
              new Webhook(),
              new Election(Optional.of("forbidden")));

      assertThat(health.readinessFailure()).contains("forbidden");
      assertThat(health.livenessFailure()).isEmpty();
    }
  }

  /** A failed liveness probe restarts the process, which relists all objects. */
  @Test
  void staleWatchFailsLiveness() {
    try (VirtualThreadReconcileExecutor ticking = idle()) {
      assertThat(health(new Watch(true, NOTHING), ticking).livenessFailure()).isEmpty();
      assertThat(
              health(new Watch(true, Optional.of("Pod data/demo-0-1")), ticking).livenessFailure())
          .hasValueSatisfying(
              why -> assertThat(why).contains("a watch is stale", "Pod data/demo-0-1"));
    }
  }

  private static ProcessHealth health(Watch watch, VirtualThreadReconcileExecutor execution) {
    return new ProcessHealth(watch, execution::isAlive, new Webhook(), new Election(NOTHING));
  }

  private static VirtualThreadReconcileExecutor idle() {
    return new VirtualThreadReconcileExecutor(
        () -> Instant.EPOCH, () -> false, Duration.ofMinutes(5), Duration.ofSeconds(1));
  }

  @Test
  @Tag("full")
  void livenessFailsWhileNoReconcileEnds() {
    CompletableFuture<String> end = new CompletableFuture<>();
    try (var executor =
        new VirtualThreadReconcileExecutor(
            () -> Instant.EPOCH, () -> false, Duration.ofMillis(1), Duration.ofSeconds(1))) {
      ProcessHealth health = health(new Watch(true, NOTHING), executor);
      executor.start(new ClusterKey("a", "b"), end::join);
      await().until(() -> health.livenessFailure().isPresent());

      end.complete("");
      await().until(() -> health.livenessFailure().isEmpty());
    }
  }
}
