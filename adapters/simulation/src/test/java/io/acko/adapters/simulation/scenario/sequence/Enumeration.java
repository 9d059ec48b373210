package io.acko.adapters.simulation.scenario.sequence;

import io.acko.adapters.simulation.scenario.sequence.SequenceRun.Branch;
import io.acko.adapters.simulation.scenario.sequence.SequenceRun.Result;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Runs all continuations of some sequences, the shorter ones first. A sequence is not continued if
 * it has failed, or if an earlier sequence has reached the same state with as many events to spare.
 */
final class Enumeration {
  /** Bounds the sequences in which following the advice leads to ever new advice. */
  private static final int MOST_ADVICE = 2;

  private final Set<String> continued = new HashSet<>();
  private final List<String> failures = new ArrayList<>();
  private final int stride;
  private int executed;

  /**
   * Creates an enumeration.
   *
   * @param stride 1 to run everything. With 10, for example, only every tenth of the longest
   *     sequences runs
   */
  Enumeration(int stride) {
    this.stride = stride;
  }

  /** Runs a sequence, and its continuations with up to {@code depth} more events. */
  void run(Sequence first, int depth) {
    List<Sequence> sequences = List.of(first);
    for (int left = depth; left >= 0; left--) {
      List<Sequence> longer = new ArrayList<>();
      int all = sequences.size();
      int before = executed;
      List<Sequence> pending = left == 0 ? sample(sequences) : sequences;
      while (!pending.isEmpty()) {
        List<Sequence> advised = new ArrayList<>();
        for (Result result : runOnAllCores(pending, Enumeration::runAndPrint)) {
          for (Sequence next : continuations(result, left)) {
            (next.length() == result.sequence().length() ? advised : longer).add(next);
          }
        }
        pending = advised;
      }
      System.out.printf(
          "%s: %d sequences with %d more events, %d runs including advice%n",
          first, all, depth - left, executed - before);
      sequences = longer;
    }
  }

  /** Returns the name and the failure of each sequence that has failed. */
  List<String> failures() {
    return failures;
  }

  int executed() {
    return executed;
  }

  private List<Sequence> sample(List<Sequence> all) {
    return IntStream.range(0, all.size()).filter(i -> i % stride == 0).mapToObj(all::get).toList();
  }

  private List<Sequence> continuations(Result result, int left) {
    Sequence sequence = result.sequence();
    executed++;
    if (result.failure().isPresent()) {
      failures.add(describe(result));
      return List.of();
    }
    return result.branches().stream()
        .filter(branch -> isNew(branch, left))
        .flatMap(branch -> branch.events().stream())
        .map(sequence::followedBy)
        .filter(next -> next.events().size() - next.length() <= MOST_ADVICE)
        .toList();
  }

  private static String describe(Result failed) {
    return failed.sequence() + " => " + failed.failure().orElseThrow();
  }

  private boolean isNew(Branch branch, int left) {
    boolean isNew = continued.add(left + " " + branch.state());
    IntStream.range(0, left).forEach(fewer -> continued.add(fewer + " " + branch.state()));
    return isNew;
  }

  private static Result runAndPrint(Sequence sequence) {
    Result result = SequenceRun.run(sequence, 1);
    if (result.failure().isPresent()) {
      System.out.println("FAILED " + describe(result));
    }
    return result;
  }

  /** The workers are virtual threads, for the same reason as in {@code SeedRunner}. */
  static <T, R> List<R> runOnAllCores(List<T> inputs, Function<T, R> run) {
    Map<Integer, R> results = new ConcurrentSkipListMap<>();
    AtomicInteger next = new AtomicInteger();
    Runnable work =
        () -> {
          for (int i = next.getAndIncrement(); i < inputs.size(); i = next.getAndIncrement()) {
            results.put(i, run.apply(inputs.get(i)));
          }
        };
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      IntStream.range(0, Runtime.getRuntime().availableProcessors())
          .mapToObj(_ -> CompletableFuture.runAsync(work, threads))
          .toList()
          .forEach(CompletableFuture::join);
    }
    return List.copyOf(results.values());
  }
}
