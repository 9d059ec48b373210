package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.operator.CrashPlan;
import io.acko.adapters.simulation.operator.CrashPlan.CrashPoint;
import io.acko.adapters.simulation.operator.InjectedBug;
import io.acko.adapters.simulation.scenario.Scenario.Profile;
import io.acko.adapters.simulation.scenario.Scenario.SetupHook;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Crashes the operator, or drops the response, at every write of every type of change. */
class CrashDuringChangeTest {
  private static final long SEED = 1;

  /** The profiles that make one change. */
  static Set<Profile> changes() {
    return EnumSet.complementOf(
        EnumSet.of(
            Profile.BASIC,
            Profile.SWARM,
            Profile.SHORT,
            Profile.CHAOS,
            Profile.SPEC_FUZZ,
            Profile.REVERTS,
            Profile.MISTAKES,
            Profile.POLICIES,
            Profile.DURABILITY,
            Profile.DELETES,
            Profile.BUSY,
            Profile.BACKUPS,
            Profile.ROUTINE));
  }

  @ParameterizedTest
  @MethodSource("changes")
  @Tag("full")
  void survivesCrashOrLostResponseAtSampledWrites(Profile change) {
    // The few faults within requests to the servers are not sampled.
    sweep(
        change,
        count ->
            Stream.concat(
                    BaselineRun.sample(atWrites(change, count)).stream(),
                    withinRequests(change, count))
                .toList());
  }

  @ParameterizedTest
  @MethodSource("changes")
  @Tag("nightly")
  @Tag("crashes")
  void survivesCrashOrLostResponseAtRemainingWrites(Profile change) {
    sweep(change, count -> BaselineRun.remainder(atWrites(change, count)));
  }

  /** Counts the writes of an undisturbed run, and then runs the faults for that count. */
  private static void sweep(Profile change, Function<Count, List<Scenario>> faults) {
    long began = System.nanoTime();
    Count count = new Count();
    BaselineRun undisturbed = BaselineRun.of(count.counting(Scenario.change(SEED, change)));
    List<Scenario> all = faults.apply(count);

    undisturbed.requireSameOutcome(all);

    System.out.printf(
        "crash plan %s: %s, %d runs in %.1f s%n",
        change.text(), count, all.size(), (System.nanoTime() - began) / 1e9);
    assertThat(atWrites(change, count)).hasSizeGreaterThan(8);
  }

  private static List<Scenario> atWrites(Profile change, Count count) {
    return Stream.of(
            count.begun.map(at -> crash(change, at, CrashPoint.BEFORE)),
            count.begun.map(at -> crash(change, at, CrashPoint.AFTER)),
            count.calls.map(at -> Scenario.change(SEED, change).withLostResponse(at)))
        .flatMap(one -> one)
        .toList();
  }

  private static Stream<Scenario> withinRequests(Profile change, Count count) {
    return Stream.concat(
        count.requests.map(at -> Scenario.change(SEED, change).with(loseResponse(at))),
        count
            .requests
            .map(at -> crashBetweenCommands(change, at, count.parts.get((int) at - 1)))
            .flatMap(one -> one));
  }

  private static Scenario crash(Profile change, long write, CrashPoint moment) {
    return Scenario.change(SEED, change).withCrash(CrashPlan.once(write, moment));
  }

  /** Executes the n-th Aerospike request but drops its response. */
  private static SetupHook loseResponse(long request) {
    return env ->
        env.operator()
            .injectedBug(
                new LostResponse(
                    request,
                    Integer.MAX_VALUE,
                    () -> env.engine().addTrace("test", "unheard", "")));
  }

  /** Crashes after each command to each node within the n-th Aerospike request. */
  private static Stream<Scenario> crashBetweenCommands(Profile change, long request, int parts) {
    return IntStream.range(1, parts)
        .<SetupHook>mapToObj(
            sent ->
                env ->
                    env.operator()
                        .injectedBug(new LostResponse(request, sent, env.operator()::crash)))
        .map(Scenario.change(SEED, change)::with);
  }

  private static List<IoRequest> parts(IoRequest.SendCommands call) {
    WriteStep.SendInfoCommands step = call.step();
    return step.commands().stream()
        .flatMap(
            request ->
                step.nodes().stream()
                    .map(
                        node ->
                            new WriteStep.SendInfoCommands(
                                step.target(), List.of(node), List.of(request))))
        .<IoRequest>map(part -> new IoRequest.SendCommands(part, call.timeout()))
        .toList();
  }

  /** Sends only some commands of one request and drops the response. */
  private static final class LostResponse implements InjectedBug {
    private final int sent;
    private final Runnable then;
    private long ahead;

    LostResponse(long request, int sent, Runnable then) {
      this.ahead = request;
      this.sent = sent;
      this.then = then;
    }

    @Override
    public Optional<IoResponse> fakeResponse(IoRequest call) {
      return call instanceof IoRequest.SendCommands && --ahead == 0
          ? Optional.of(
              new IoResponse.Executed(new StepOutcome.Deferred("no answer", Duration.ofSeconds(1))))
          : Optional.empty();
    }

    @Override
    public List<IoRequest> extraRequests(IoRequest call) {
      return call instanceof IoRequest.SendCommands request && ahead == 0
          ? parts(request).stream().limit(sent).toList()
          : List.of();
    }

    @Override
    public IoResponse onResponse(IoRequest call, IoResponse response) {
      if (call instanceof IoRequest.SendCommands && ahead == 0) {
        then.run();
      }
      return response;
    }
  }

  /** Counts the writes between the spec change and the cluster's deletion. */
  private static final class Count {
    private final WriteRange begun = new WriteRange();
    private final WriteRange calls = new WriteRange();
    private final WriteRange requests = new WriteRange();
    private final List<Integer> parts = new ArrayList<>();

    Scenario counting(Scenario scenario) {
      return scenario.withCrash(this::begun).with(requests()).with(this::listen);
    }

    private CrashPoint begun(long write) {
      begun.now = write;
      return CrashPoint.NOT_NOW;
    }

    private InjectedBug requests() {
      return new InjectedBug() {
        @Override
        public IoRequest onRequest(IoRequest call) {
          if (call instanceof IoRequest.SendCommands request) {
            requests.now++;
            parts.add(parts(request).size());
          }
          return call;
        }
      };
    }

    private void listen(SimulationEnvironment env) {
      env.kubernetes().api().observe((_, _, _) -> calls.now = env.kubernetes().api().calls());
      env.kubernetes().store().listen(this::changed);
    }

    private void changed(StoreChange change) {
      if (change.isOf(Kinds.CLUSTER)
          && change.by() == StoreWriter.USER
          && change.kind() != StoreChange.Kind.ADDED) {
        Stream.of(begun, calls, requests).forEach(one -> one.mark(change.isRemoved()));
      }
    }

    @Override
    public String toString() {
      return begun.size() + " writes, " + requests.size() + " of them to servers";
    }
  }

  /** A range of write numbers. */
  private static final class WriteRange {
    private long now;
    private long first = -1;
    private long last;

    void mark(boolean end) {
      if (first < 0) {
        first = now + 1;
      }
      if (end) {
        last = now;
      }
    }

    long size() {
      return last - first + 1;
    }

    <T> Stream<T> map(LongFunction<T> each) {
      return LongStream.rangeClosed(first, last).mapToObj(each);
    }
  }
}
