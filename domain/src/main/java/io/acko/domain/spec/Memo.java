package io.acko.domain.spec;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the results of a pure function, so that it runs once for equal arguments. It is a field of
 * the value that the function reads, and ends with that value. It forgets nothing, so it suits only
 * arguments of which there are a few, such as the racks of a spec.
 *
 * <p>Thread-safe. Two threads that ask at the same time may both run the function.
 *
 * @param <A> the argument, which is immutable
 * @param <T> the result, which all callers share and none may change
 */
public final class Memo<A, T> {
  // Lists and not a hash map: equals skips a JSON document that both sides share, whereas a hash
  // has to read all of it.
  private final List<A> arguments = new ArrayList<>();
  private final List<T> results = new ArrayList<>();

  /** Returns the result for an argument. All calls must pass the same function. */
  public T get(A argument, Function<A, T> function) {
    T known = find(argument);
    // The function runs without the lock, because it may use other memos in any order.
    return known == null ? keep(argument, function.apply(argument)) : known;
  }

  @SuppressWarnings("ReferenceEquality") // Only a shortcut before equals.
  private synchronized @Nullable T find(A argument) {
    // The same instance is the usual case, and finding it reads no document.
    for (int at = 0; at < arguments.size(); at++) {
      if (arguments.get(at) == argument) {
        return results.get(at);
      }
    }
    int at = arguments.indexOf(argument);
    return at < 0 ? null : results.get(at);
  }

  private synchronized T keep(A argument, T result) {
    arguments.add(argument);
    results.add(result);
    return result;
  }
}
