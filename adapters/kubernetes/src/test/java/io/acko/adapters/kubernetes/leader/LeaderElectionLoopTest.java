package io.acko.adapters.kubernetes.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.kubernetes.client.KubernetesClients;
import io.acko.adapters.kubernetes.client.KubernetesSettings.LeaseSettings;
import io.acko.adapters.kubernetes.client.RequestMetrics;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.ScratchNamespace;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@WithControlPlane(exclusive = true)
class LeaderElectionLoopTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration REQUEST = Duration.ofSeconds(1);

  private final ControlPlane controlPlane;
  private KubernetesClient client;
  private KubernetesClient admin;
  private ScratchNamespace namespace;

  LeaderElectionLoopTest(ControlPlane controlPlane) {
    this.controlPlane = controlPlane;
  }

  @BeforeEach
  void begin() {
    client =
        KubernetesClients.of(Optional.of(controlPlane.kubeconfig()), Optional.empty())
            .create("test", REQUEST, new RequestMetrics());
    // The requests of the test itself are not repeated, so they need a longer timeout.
    admin = controlPlane.newClient();
    namespace = ScratchNamespace.create(admin, "lease");
  }

  @AfterEach
  void end() {
    controlPlane.restore();
    namespace.close();
    admin.close();
    client.close();
  }

  @Test
  @Tag("B132")
  void followerTakesOverImmediatelyAfterRelease() {
    try (Process a = new Process("a");
        Process b = new Process("b")) {
      a.begin();
      await().atMost(TIMEOUT).until(a::leads);
      b.begin();
      await().pollDelay(Duration.ofSeconds(2)).atMost(TIMEOUT).until(() -> !b.leads());
      var lease = lease();
      assertThat(lease.getHolderIdentity()).isEqualTo("a");
      assertThat(lease.getLeaseDurationSeconds()).isEqualTo(6);
      assertThat(lease.getRenewTime()).isNotNull();

      long start = System.nanoTime();
      a.close();

      await().atMost(TIMEOUT).until(b::leads);
      assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(4));
      assertThat(lease().getHolderIdentity()).isEqualTo("b");
      assertThat(a.lost).hasValue(0);
    }
  }

  @Test
  void neverTwoLeadersWhenNetworkFreezes() {
    AtomicBoolean both = new AtomicBoolean();
    try (Process a = new Process("a");
        Process b = new Process("b")) {
      a.begin();
      await().atMost(TIMEOUT).until(a::leads);
      b.begin();
      Thread observer =
          Thread.ofPlatform()
              .daemon()
              .start(
                  () -> {
                    while (!Thread.currentThread().isInterrupted()) {
                      // Check the successor first. The other order could miss the end of an
                      // overlap.
                      if (b.leads() && a.leads()) {
                        both.set(true);
                      }
                    }
                  });

      a.freeze();
      await().atMost(TIMEOUT).until(b::leads);
      assertThat(a.leads()).isFalse();
      a.thaw();
      await().atMost(TIMEOUT).until(() -> a.lost.get() == 1);

      observer.interrupt();
      assertThat(both).isFalse();
      assertThat(a.leads()).isFalse();
      assertThat(b.leads()).isTrue();
      assertThat(b.started).hasValue(1);
    }
  }

  @Test
  void leaderPausesWhileApiServerIsFrozen() {
    try (Process a = new Process("a")) {
      a.begin();
      await().atMost(TIMEOUT).until(a::leads);

      controlPlane.pauseApiServer();
      await().atMost(TIMEOUT).until(() -> !a.leads());
      controlPlane.resumeApiServer();

      await().atMost(TIMEOUT).until(a::leads);
      assertThat(a.started).hasValue(1);
      assertThat(a.lost).hasValue(0);
    }
  }

  private io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec lease() {
    return admin.leases().inNamespace(namespace.name()).withName("operator").get().getSpec();
  }

  /** One operator replica with its own connection. */
  private final class Process implements AutoCloseable {
    private final AtomicInteger started = new AtomicInteger();
    private final AtomicInteger lost = new AtomicInteger();
    private final Wire wire;
    private final LeaderElectionLoop leadership;

    Process(String identity) {
      LeaseSettings settings =
          new LeaseSettings(
              namespace.name(),
              "operator",
              identity,
              Duration.ofSeconds(6),
              Duration.ofSeconds(4),
              Duration.ofMillis(500));
      RestClient api = new RestClient(client, REQUEST);
      wire = new Wire(new ApiLeaseStore(api, settings.namespace(), settings.name()));
      leadership =
          new LeaderElectionLoop(
              new LeaseElector(wire, settings, System::nanoTime, Instant::now),
              settings.retryPeriod());
    }

    void begin() {
      leadership.start(started::incrementAndGet, lost::incrementAndGet);
    }

    boolean leads() {
      return leadership.isLeader();
    }

    void freeze() {
      wire.frozen = new CountDownLatch(1);
    }

    void thaw() {
      wire.frozen.countDown();
    }

    @Override
    public void close() {
      thaw();
      leadership.close();
    }
  }

  /** A store whose requests can be delayed indefinitely and still arrive. */
  private static final class Wire implements LeaseStore {
    private final LeaseStore store;
    private volatile CountDownLatch frozen = new CountDownLatch(0);

    Wire(LeaseStore store) {
      this.store = store;
    }

    @Override
    public Result read() {
      hold();
      return store.read();
    }

    @Override
    public Result create(Lease lease) {
      hold();
      return store.create(lease);
    }

    @Override
    public Result replace(Lease lease) {
      hold();
      return store.replace(lease);
    }

    private void hold() {
      try {
        frozen.await();
      } catch (InterruptedException interruption) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
