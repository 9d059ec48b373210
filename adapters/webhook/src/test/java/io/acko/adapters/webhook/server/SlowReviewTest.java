package io.acko.adapters.webhook.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.crd.cron.UnixCronCalendar;
import io.acko.application.usecase.AdmitResource;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonPrinter;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class SlowReviewTest {
  private static final byte[] SLOW =
      review("\"size\":3,\"templateRef\":{\"name\":\"slow\"}").getBytes(StandardCharsets.UTF_8);
  private static final byte[] QUICK = review("\"size\":3").getBytes(StandardCharsets.UTF_8);

  private final AtomicBoolean stuck = new AtomicBoolean(true);

  /** The lookup of one template spins and ignores interrupts. */
  private AdmitResource admission() {
    return new AdmitResource(
        _ -> {
          while (stuck.get()) {
            Thread.onSpinWait();
          }
          return new ReadResult.NotFound<>();
        },
        _ -> new ReadResult.NotFound<>(),
        new UnixCronCalendar());
  }

  @Test
  void stuckReviewTimesOutWithoutBlockingOthers() {
    try (WebhookFixture rig = new WebhookFixture(admission(), Duration.ofSeconds(1))) {
      HttpClient client = rig.client();
      // The first review loads many classes, which can take longer than the limit.
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> rig.post(client, WebhookFixture.CLUSTERS, QUICK).statusCode() == 200);
      List<CompletableFuture<HttpResponse<String>>> slow = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        slow.add(
            CompletableFuture.supplyAsync(
                () -> rig.post(rig.client(), WebhookFixture.CLUSTERS, SLOW),
                Thread::startVirtualThread));
      }

      assertThat(rig.post(client, WebhookFixture.CLUSTERS, QUICK).statusCode()).isEqualTo(200);
      for (CompletableFuture<HttpResponse<String>> one : slow) {
        assertThat(one.join().statusCode()).isEqualTo(429);
        assertThat(one.join().body()).contains("did not finish within 1 s");
      }
      stuck.set(false);
      assertThat(rig.post(client, WebhookFixture.CLUSTERS, SLOW).statusCode()).isEqualTo(200);
    } finally {
      stuck.set(false);
    }
  }

  private static String review(String spec) {
    return JsonPrinter.print(Reviews.creation(Reviews.cluster(3))).replace("\"size\":3", spec);
  }

  @Test
  void webhookIsStuckOnlyWhileAllItsThreadsAre() {
    CompletableFuture<HttpReply> reply = new CompletableFuture<>();
    try (ReviewExecutor executor = new ReviewExecutor(Duration.ofMillis(100))) {
      for (int i = 0; i < 4; i++) {
        assertThat(executor.isStuck()).isFalse();
        executor.execute(reply::join, () -> {});
      }
      await().until(executor::isStuck);

      reply.complete(HttpReply.error(500, "late"));
      await().until(() -> !executor.isStuck());
    }
  }
}
