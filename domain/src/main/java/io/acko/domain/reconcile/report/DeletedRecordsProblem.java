package io.acko.domain.reconcile.report;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.failure.Advice;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.DeleteHistory;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reports that deleted records may have returned, until the user acknowledges it. */
final class DeletedRecordsProblem {
  private DeletedRecordsProblem() {}

  static Optional<Problem> of(StatusInput input) {
    return input
        .operatorState()
        .disruption()
        .deletes()
        .report()
        .map(one -> of(one, input.observed()));
  }

  private static Problem of(DeleteHistory.Report report, ObservedCluster observed) {
    ClusterKey cluster = observed.resource().key();
    Reason reason = Reason.DELETED_RECORDS_MAY_HAVE_RETURNED;
    String namespaces = String.join(", ", report.namespaces());
    String command =
        "kubectl annotate --overwrite -n %s asc %s %s=%s"
            .formatted(
                cluster.namespace(),
                cluster.name(),
                PersistedKey.ACKNOWLEDGE_DELETED_RECORDS.key(),
                report.id());
    return new Problem(
        reason,
        namespaces,
        "Deleted records of namespace %s may have returned: %s started or rejoined with storage that may still have them%s"
            .formatted(namespaces, String.join(", ", report.pods()), causes(report, observed)),
        Advice.of(reason.advice().action(), command));
  }

  /** Quotes the agents. Each knows only the last start of its server. */
  private static String causes(DeleteHistory.Report report, ObservedCluster observed) {
    return report.pods().stream()
        .flatMap(pod -> observed.agent(pod).stream())
        .flatMap(
            agent ->
                report.namespaces().stream()
                    .flatMap(namespace -> agent.whyKept(namespace).stream())
                    .distinct()
                    .map(why -> ". %s kept its records, because %s".formatted(agent.pod(), why)))
        .collect(Collectors.joining());
  }
}
