package io.acko.domain.pod.refill;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.pod.StoredNamespace;
import java.util.List;
import org.junit.jupiter.api.Test;

class RefillStorageTest {
  private final RefillStorage storage =
      new RefillStorage(List.of("a=/d/1", "ab=/d/2", "a=/d/x=y", "b=/d/3", "a"));

  @Test
  void selectsOnlyThePathsOfTheGivenNamespaces() {
    assertThat(storage.pathsOf(List.of("b", "a"))).containsExactly("/d/1", "/d/x=y", "/d/3");
    assertThat(storage.of(List.of("a", "memory", "a")))
        .containsExactly(new StoredNamespace("a", List.of("/d/1", "/d/x=y")));
  }
}
