package io.acko.domain.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class MemoTest {
  private final List<String> worked = new ArrayList<>();
  private final Function<String, Integer> length =
      text -> {
        worked.add("length of " + text);
        return text.length();
      };

  private record Times(int count, List<String> worked) implements Function<String, String> {
    @Override
    public String apply(String text) {
      worked.add(count + " times " + text);
      return text.repeat(count);
    }
  }

  @Test
  void eachQuestionIsWorkedOutOnce() {
    Memo memo = new Memo();
    for (int i = 0; i < 3; i++) {
      assertThat(memo.answer(length, "ab")).isEqualTo(2);
      assertThat(memo.answer(new Times(2, worked), "ab")).isEqualTo("abab");
      assertThat(memo.answer(new Times(3, worked), "ab")).isEqualTo("ababab");
    }
    assertThat(worked).hasSize(3);
  }

  @Test
  void everNewQuestionsDoNotPileUp() {
    Memo memo = new Memo();
    assertThat(memo.answer(length, "ab")).isEqualTo(2);
    for (int i = 0; i < 200; i++) {
      assertThat(memo.answer(new Times(i, worked), "ab")).hasSize(2 * i);
    }

    assertThat(memo.answer(length, "ab")).isEqualTo(2);
    assertThat(worked).endsWith("length of ab");
  }

  @Test
  void whatIsKeptDoesNotCountWhenDocumentsAreCompared() {
    MapValue asked = MapValue.build().put("size", 3).build();
    MapValue unasked = MapValue.build().put("size", 3).build();

    assertThat(Digest.of(asked)).isEqualTo(Digest.of(unasked.with("size", Value.of(3))));
    assertThat(asked).isEqualTo(unasked).hasSameHashCodeAs(unasked).hasToString("" + unasked);
    assertThat(asked).isNotEqualTo(unasked.with("size", Value.of(4)));
    assertThat(asked).isNotEqualTo(unasked.with("more", Value.of(4)));
  }
}
