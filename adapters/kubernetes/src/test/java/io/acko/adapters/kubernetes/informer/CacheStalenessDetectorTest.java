package io.acko.adapters.kubernetes.informer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Distinguishes a dead watch from an idle one. */
class CacheStalenessDetectorTest {
  private Instant now = Instant.parse("2026-01-01T12:00:00Z");
  private final CacheStalenessDetector pods = new CacheStalenessDetector(now);

  private void later(Duration time) {
    now = now.plus(time);
  }

  private void compare(Map<String, String> listed, Map<String, String> cached) {
    pods.compare(new TreeMap<>(listed), new TreeMap<>(cached), now);
  }

  @Test
  @Tag("B140")
  void eventsAndBookmarksResetAge() {
    pods.onSync("7", now);
    later(Duration.ofMinutes(3));
    assertThat(pods.age(now)).isEqualTo(Duration.ofMinutes(3));
    pods.onSync("7", now);
    assertThat(pods.age(now)).as("the same version is no news").isEqualTo(Duration.ofMinutes(3));
    pods.onSync("8", now);
    assertThat(pods.age(now)).isZero();
  }

  @Test
  void comparesOnlyIdleCacheOncePerMinute() {
    assertThat(pods.isDue(now)).isFalse();
    later(CacheStalenessDetector.MAX_IDLE);
    assertThat(pods.isDue(now)).isTrue();
    compare(Map.of("a", "2"), Map.of("a", "1"));
    assertThat(pods.isDue(now)).isFalse();
    later(CacheStalenessDetector.LIST_INTERVAL);
    assertThat(pods.isDue(now)).isTrue();
    pods.onSync("9", now);
    assertThat(pods.isDue(now)).isFalse();
  }

  @Test
  void equalListResetsAge() {
    later(CacheStalenessDetector.MAX_IDLE);
    compare(Map.of("a", "1"), Map.of("a", "1"));
    assertThat(pods.age(now)).isZero();
    assertThat(pods.staleObject()).isEmpty();
  }

  @Test
  void missedUpdateInTwoListsIsStale() {
    later(CacheStalenessDetector.MAX_IDLE);
    compare(Map.of("a", "1", "b", "5"), Map.of("a", "1"));
    assertThat(pods.staleObject()).as("it may be on its way").isEmpty();
    later(CacheStalenessDetector.LIST_INTERVAL);
    compare(Map.of("a", "1", "b", "5"), Map.of("a", "1"));
    assertThat(pods.staleObject()).contains("b");
  }

  @Test
  void missedDeletionInTwoListsIsStale() {
    compare(Map.of(), Map.of("a", "1"));
    compare(Map.of(), Map.of("a", "1"));
    assertThat(pods.staleObject()).contains("a");
  }

  @Test
  void frequentlyChangingObjectIsNotStale() {
    compare(Map.of("a", "2"), Map.of("a", "1"));
    compare(Map.of("a", "4"), Map.of("a", "3"));
    assertThat(pods.staleObject()).isEmpty();
  }

  @Test
  void lateEventClearsStaleness() {
    compare(Map.of("a", "2"), Map.of("a", "1"));
    compare(Map.of("a", "2"), Map.of("a", "1"));
    assertThat(pods.staleObject()).isPresent();
    pods.onSync("2", now);
    assertThat(pods.staleObject()).isEmpty();
  }

  @Test
  void frozenCacheOfChangingObjectIsStale() {
    compare(Map.of("a", "2"), Map.of("a", "1"));
    compare(Map.of("a", "3"), Map.of("a", "1"));
    assertThat(pods.staleObject()).contains("a");
  }
}
