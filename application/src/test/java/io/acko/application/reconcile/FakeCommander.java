package io.acko.application.reconcile;

import io.acko.application.port.runtime.AerospikeCommander;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.aerospike.info.AdminCommandOutcome;
import io.acko.domain.aerospike.info.GetConfigContext;
import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeEndpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Accepts every command, unless the test specifies another outcome. */
public final class FakeCommander implements AerospikeCommander {
  private final Map<String, AdminCommandOutcome> otherwise;
  private final List<AdminCommand> sent = new ArrayList<>();

  public FakeCommander() {
    this(Map.of());
  }

  /** Overrides the outcome for some pods. */
  FakeCommander(Map<String, AdminCommandOutcome> otherwise) {
    this.otherwise = otherwise;
  }

  /** Returns the commands that were sent, in order. */
  List<AdminCommand> sent() {
    return sent;
  }

  @Override
  public SortedMap<String, AdminCommandOutcome> execute(
      List<AerospikeEndpoint> nodes, AdminCommand order, Duration within) {
    sent.add(order);
    return of(nodes, pod -> otherwise.getOrDefault(pod, new AdminCommandOutcome.Done()));
  }

  @Override
  public SortedMap<String, Reading<InfoFields>> getConfig(
      List<AerospikeEndpoint> nodes, GetConfigContext context, Duration within) {
    return of(nodes, _ -> new Reading.Unknown<>("not asked for"));
  }

  private static <T> SortedMap<String, T> of(
      List<AerospikeEndpoint> nodes, Function<String, T> answer) {
    SortedMap<String, T> answers = new TreeMap<>();
    nodes.forEach(node -> answers.put(node.pod(), answer.apply(node.pod())));
    return answers;
  }
}
