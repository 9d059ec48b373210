package io.acko.adapters.testkit.kubelet;

import io.acko.adapters.testkit.aerospike.AerospikeNodeHandle;
import io.acko.adapters.testkit.aerospike.SimulatedServer;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one pod on its own thread, from binding to deletion. It is level-triggered, so it tolerates
 * lost events and failed writes.
 */
final class PodWorker implements Runnable {

  private static final Logger LOG = LoggerFactory.getLogger(PodWorker.class);
  private static final Duration TICK = Duration.ofMillis(100);
  private static final Duration PAUSE_AFTER_ERROR = Duration.ofMillis(500);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final KubeletContext context;
  private final PodLifecycle life;
  private final PodStatusWriter writer;
  private final Semaphore signals = new Semaphore(0);
  private final AtomicBoolean crashAsked = new AtomicBoolean();
  private final CountDownLatch ended = new CountDownLatch(1);
  private volatile Pod pod;
  private volatile boolean gone;
  private volatile boolean closed;
  private volatile @Nullable ServerProcess process;
  private @Nullable Instant stopAt;
  private boolean ready;

  PodWorker(KubeletContext context, Pod pod) {
    this.context = context;
    this.pod = pod;
    this.life = new PodLifecycle(context, pod, Instant.now());
    this.writer = new PodStatusWriter(context.client());
  }

  void seen(Pod newer) {
    pod = newer;
    signals.release();
  }

  /** Handles a force-deleted pod, whose process keeps running for its grace period. */
  void objectGone() {
    gone = true;
    signals.release();
  }

  boolean isFor(String namespace, String name) {
    return !gone
        && pod.getMetadata().getNamespace().equals(namespace)
        && pod.getMetadata().getName().equals(name);
  }

  void crash() {
    crashAsked.set(true);
    signals.release();
  }

  void close() {
    closed = true;
    signals.release();
  }

  /** Waits, with a timeout, until the port is released. */
  void awaitEnd() {
    try {
      if (!ended.await(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        LOG.warn("{} is still running", pod.getMetadata().getName());
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  Optional<SimulatedServer> server() {
    ServerProcess running = process;
    return Optional.ofNullable(running).map(ServerProcess::server);
  }

  /** Returns the pod name and its Aerospike node, if the server of a database pod is running. */
  Optional<Map.Entry<String, AerospikeNodeHandle>> membership(String namespace) {
    ServerProcess running = process;
    return running == null
            || "Never".equals(pod.getSpec().getRestartPolicy())
            || !pod.getMetadata().getNamespace().equals(namespace)
        ? Optional.empty()
        : Optional.of(Map.entry(pod.getMetadata().getName(), running.membership()));
  }

  @Override
  public void run() {
    try {
      boolean alive = true;
      while (alive && !closed) {
        alive = step();
        process = life.process().orElse(null);
      }
      life.stop(Instant.now());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      LOG.warn("{} did not stop cleanly", pod.getMetadata().getName(), e);
    } finally {
      ended.countDown();
    }
  }

  private boolean step() throws InterruptedException {
    Duration wait;
    ready = false;
    try {
      if (!sync(pod, Instant.now())) {
        return false;
      }
      wait = ready ? context.settings().timing().recheck() : TICK;
    } catch (KubernetesClientException | IOException e) {
      LOG.debug("Will retry {}: {}", pod.getMetadata().getName(), e.getMessage());
      wait = PAUSE_AFTER_ERROR;
    }
    if (signals.tryAcquire(wait.toMillis(), TimeUnit.MILLISECONDS)) {
      signals.drainPermits();
    }
    return true;
  }

  /** Synchronizes the pod once. Returns false when the pod is finished. */
  private boolean sync(Pod now, Instant at) throws IOException {
    boolean nodeLost = context.nodes().isLost(now.getSpec().getNodeName());
    if (nodeLost) {
      life.losePower();
    }
    if (gone || now.getMetadata().getDeletionTimestamp() != null) {
      return nodeLost ? !gone : terminate(now, at);
    }
    if (!nodeLost) {
      if (crashAsked.getAndSet(false)) {
        life.crash(at, 137, "Error", "killed");
      }
      life.advance(now, at);
    }
    PodSnapshot progress = life.progress(at, nodeLost);
    writer.write(now, progress);
    ready = progress.ready();
    return true;
  }

  private boolean terminate(Pod now, Instant at) throws IOException {
    if (stopAt == null) {
      stopAt = at.plus(grace(now));
    }
    if (at.isBefore(stopAt)) {
      return true;
    }
    life.stop(at);
    if (!gone) {
      writer.delete(now);
    }
    return !gone;
  }

  private Duration grace(Pod now) {
    Duration longest = context.settings().timing().longestGrace();
    Long asked = now.getMetadata().getDeletionGracePeriodSeconds();
    Duration desired = asked == null ? longest : Duration.ofSeconds(asked);
    return desired.compareTo(longest) < 0 ? desired : longest;
  }
}
