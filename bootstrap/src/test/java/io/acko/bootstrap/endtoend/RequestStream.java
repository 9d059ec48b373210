package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** Sends a continuous stream of dry-run creates and updates from several threads. */
final class RequestStream implements AutoCloseable {
  private static final int THREADS = 4;
  private static final long PAUSE_MILLIS = 50;

  private final WebhookFixture rig;
  private final AtomicInteger done = new AtomicInteger();
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();
  private final List<Thread> threads = new ArrayList<>();

  RequestStream(WebhookFixture rig) {
    this.rig = rig;
    for (int i = 0; i < THREADS; i++) {
      threads.add(Thread.ofVirtual().start(this::run));
    }
  }

  private void run() {
    for (int number = 0; !Thread.currentThread().isInterrupted(); number++) {
      boolean creates = number % 2 == 0;
      String rejection = WebhookFixture.errorOf(() -> send(creates));
      if (!rejection.isEmpty()) {
        failures.add(rejection);
      }
      done.incrementAndGet();
      try {
        Thread.sleep(PAUSE_MILLIS);
      } catch (InterruptedException ending) {
        return;
      }
    }
  }

  private void send(boolean creates) {
    if (creates) {
      rig.dryRun(rig.sample("good"));
      return;
    }
    GenericKubernetesResource stored = rig.sample("stored", "size: 3", "size: 4");
    rig.clusters()
        .inNamespace(rig.namespace.name())
        .resource(stored)
        .patch(
            new PatchContext.Builder()
                .withPatchType(PatchType.SERVER_SIDE_APPLY)
                .withFieldManager("user")
                .withForce(true)
                .withDryRun(List.of("All"))
                .build());
  }

  List<String> failures() {
    return List.copyOf(failures);
  }

  void awaitMore(int count) {
    awaitTotal(done.get() + count);
  }

  void awaitTotal(int count) {
    rig.eventually().until(() -> done.get() >= count);
    assertThat(failures()).isEmpty();
  }

  @Override
  public void close() throws InterruptedException {
    threads.forEach(Thread::interrupt);
    for (Thread thread : threads) {
      thread.join();
    }
  }
}
