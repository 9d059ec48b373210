package io.acko.domain.spec;

import java.util.function.BiFunction;

/**
 * A pure function of a spec that runs once for each spec and argument. The policies ask for the
 * same values for each rack, pod and namespace, and would otherwise parse the spec each time.
 *
 * <p>Declare it as a constant. It has no state: the spec keeps the results, which end with it.
 *
 * @param <A> the argument besides the spec; see {@link Memo}
 * @param <T> the result, which must be immutable
 */
public final class SpecFunction<A, T> {
  private final BiFunction<ClusterSpec, A, T> function;

  public SpecFunction(BiFunction<ClusterSpec, A, T> function) {
    this.function = function;
  }

  /** Returns the result, and computes it if this spec does not have it yet. */
  @SuppressWarnings("unchecked") // Only this function fills its memo.
  public T apply(ClusterSpec spec, A argument) {
    Memo<A, T> results = (Memo<A, T>) spec.derived().get(this, _ -> new Memo<A, T>());
    return results.get(argument, one -> function.apply(spec, one));
  }
}
