package io.acko.adapters.kubernetes.read;

import static io.acko.domain.spec.ObjectKind.POD_DISRUPTION_BUDGET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PodSelectorListsTest {
  private final List<String> requests = new ArrayList<>();
  private Reading<List<JsonObject>> answer = new Reading.Known<>(List.of());
  private long now;
  private final PodSelectorLists lists =
      new PodSelectorLists(
          path -> {
            requests.add(path.text());
            return answer;
          },
          () -> now);

  @Test
  void listsEachNamespaceOncePerCacheTime() {
    lists.read("shop", POD_DISRUPTION_BUDGET);
    lists.read("shop", POD_DISRUPTION_BUDGET);
    assertThat(requests)
        .containsExactly("/apis/policy/v1/namespaces/shop/poddisruptionbudgets?resourceVersion=0");

    lists.read("bank", POD_DISRUPTION_BUDGET);
    now += PodSelectorLists.CACHE_TIME.toNanos();
    lists.read("shop", POD_DISRUPTION_BUDGET);
    assertThat(requests).hasSize(3);
  }

  @Test
  void readersShareAListThatIsStillBeingRead() throws InterruptedException {
    AtomicInteger requestCount = new AtomicInteger();
    CompletableFuture<Reading<List<JsonObject>>> slowAnswer = new CompletableFuture<>();
    PodSelectorLists slow =
        new PodSelectorLists(
            _ -> {
              requestCount.incrementAndGet();
              return slowAnswer.join();
            },
            () -> now);
    List<Thread> readers =
        Stream.generate(
                () -> Thread.startVirtualThread(() -> slow.read("shop", POD_DISRUPTION_BUDGET)))
            .limit(5)
            .toList();
    await().until(() -> readers.stream().allMatch(one -> one.getState() == Thread.State.WAITING));

    slowAnswer.complete(answer);
    for (Thread reader : readers) {
      reader.join();
    }

    assertThat(requestCount).hasValue(1);
  }

  @Test
  void repeatsAFailedList() {
    answer = new Reading.Unknown<>("timeout");
    assertThat(lists.read("shop", POD_DISRUPTION_BUDGET).known()).isEmpty();

    answer = new Reading.Known<>(List.of());
    assertThat(lists.read("shop", POD_DISRUPTION_BUDGET).known()).isPresent();
  }
}
