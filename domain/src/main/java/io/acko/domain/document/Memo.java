package io.acko.domain.document;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What was worked out of a value that never changes, kept beside it.
 *
 * <p>Why: a pass comes every second while servers settle, and a dozen pieces ask the same of the
 * same document. It is no state: whoever finds nothing here works out the same again, so neither
 * does it count when values are compared, nor does it matter whether another thread sees it.
 */
public final class Memo {
  /** Then it begins anew: a value that lives for months may be asked ever new questions. */
  private static final int MOST = 128;

  /** The last answer, which leads to those before; only what is final is safe to share so. */
  private final @Nullable Known[] last = new Known[1];

  private record Known(Object question, Object answer, int number, @Nullable Known before) {}

  /**
   * The answer to a question about a value, worked out once.
   *
   * @param question a constant, or a record that is equal when it asks the same
   * @param value always the same, or one of which the question's answer is the same
   */
  @SuppressWarnings("unchecked") // The answer to a question is of its type.
  public <V, T> T answer(Function<? super V, ? extends T> question, V value) {
    for (Known one = last[0]; one != null; one = one.before()) {
      // Most are other questions, which their class tells without a call.
      if (one.question().getClass() == question.getClass() && one.question().equals(question)) {
        return (T) one.answer();
      }
    }
    T answer = question.apply(value);
    Known before = last[0];
    last[0] =
        before == null || before.number() == MOST
            ? new Known(question, answer, 1, null)
            : new Known(question, answer, before.number() + 1, before);
    return answer;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Memo;
  }

  @Override
  public int hashCode() {
    return 0;
  }

  @Override
  public String toString() {
    return "";
  }
}
