package io.acko.domain.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What is derived from a spec is computed once, and belongs to that spec alone. */
class SpecFunctionTest {
  private final List<String> calls = new ArrayList<>();
  private final SpecFunction<List<Integer>, Integer> sum =
      new SpecFunction<>(
          (spec, added) -> {
            calls.add(spec.size() + "+" + added.getFirst());
            return spec.size() + added.getFirst();
          });

  private static JsonObject document(int size) {
    return JsonObject.of("size", JsonValue.of(size));
  }

  @Test
  void runsOnceForEqualArguments() {
    ClusterSpec spec = ClusterSpec.read(document(3));

    assertThat(sum.apply(spec, List.of(1))).isEqualTo(4);
    assertThat(sum.apply(spec, List.of(2))).isEqualTo(5);
    assertThat(sum.apply(spec, List.of(1))).isEqualTo(4);
    assertThat(calls).containsExactly("3+1", "3+2");
  }

  @Test
  void keepsNothingOutsideTheSpec() {
    assertThat(sum.apply(ClusterSpec.read(document(3)), List.of(1))).isEqualTo(4);
    assertThat(sum.apply(ClusterSpec.read(document(3)), List.of(1))).isEqualTo(4);

    assertThat(calls).containsExactly("3+1", "3+1");
  }

  @Test
  void functionsDoNotShareResults() {
    ClusterSpec spec = ClusterSpec.read(document(3));
    SpecFunction<List<Integer>, Integer> product =
        new SpecFunction<>((one, factor) -> one.size() * factor.getFirst());

    assertThat(sum.apply(spec, List.of(2))).isEqualTo(5);
    assertThat(product.apply(spec, List.of(2))).isEqualTo(6);
  }

  @Test
  void resultsDoNotAffectEquality() {
    ClusterSpec used = ClusterSpec.read(document(3));
    assertThat(sum.apply(used, List.of(1))).isEqualTo(4);

    assertThat(used)
        .isEqualTo(ClusterSpec.read(document(3)))
        .hasSameHashCodeAs(ClusterSpec.read(document(3)))
        .isNotEqualTo(ClusterSpec.read(document(4)));
  }

  @Test
  void eachVersionOfASpecIsParsedOnce() {
    ClusterSpec spec = ClusterSpec.read(document(3));

    assertThat(spec.version(document(3))).isSameAs(spec);
    assertThat(spec.version(document(4)).size()).isEqualTo(4);
    assertThat(spec.version(document(4))).isSameAs(spec.version(document(4)));
  }
}
