package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.kubernetes.ApiAnswer;
import io.acko.adapters.simulation.kubernetes.ApiFront;
import io.acko.adapters.simulation.kubernetes.Change;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.operator.OperatorWatch;
import io.acko.application.port.LatestVersions;
import io.acko.application.reconcile.Answer;
import io.acko.application.reconcile.Call;
import io.acko.domain.cluster.ClusterKey;
import io.acko.domain.decision.Step;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts what a run has met, so that a run which meets nothing does not pass for a good one. */
final class Tally implements Change.Listener, ApiFront.Observer, OperatorWatch {
  private static final String RESET = "CircuitBreakerReset";

  private final TreeMap<String, Integer> counts = new TreeMap<>();

  SortedMap<String, Integer> counts(Stage stage) {
    counts.put("broken watches", stage.kubernetes().watches().drops());
    counts.put("clock settings", stage.operator().clock().settings());
    counts.values().removeIf(times -> times == 0);
    return counts;
  }

  @Override
  public void changed(Change change) {
    if (change.isOf(Kinds.EVENT) && change.kind() == Change.Kind.ADDED) {
      String reason = change.after().written().text("reason").orElse("");
      String message = change.after().written().text("message").orElse("");
      count(reason.equals(RESET) ? "closed: " + message.replaceAll(":.*", "") : "event: " + reason);
    } else if (change.isOf(Kinds.CLUSTER) && change.kind() == Change.Kind.DELETED) {
      count("clusters gone");
    }
  }

  @Override
  public void called(ApiFront.Verb verb, ObjectKey key, ApiAnswer answer) {
    switch (answer) {
      case ApiAnswer.Accepted _ -> {}
      case ApiAnswer.Refused refused -> count("answer: " + refused.code());
      case ApiAnswer.Silence _ -> count("answer: none");
    }
  }

  @Override
  public void died() {
    count("deaths");
  }

  @Override
  public void lateWriteBegan(ClusterKey key) {
    count("late writes");
  }

  @Override
  public void upgradedFrom(String version) {
    count("upgrades");
  }

  @Override
  public void answered(ClusterKey key, Call call, Answer answer) {
    if (answer instanceof Answer.Rechecked(LatestVersions.Unread _)) {
      count("failed reads");
    } else if (call instanceof Call.Write(var _, Step.Annotate note) && note.revokes()) {
      count("revocations");
    }
  }

  private void count(String what) {
    counts.merge(what, 1, Integer::sum);
  }
}
