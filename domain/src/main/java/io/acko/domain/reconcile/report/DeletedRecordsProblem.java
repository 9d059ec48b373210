package io.acko.domain.reconcile.report;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.failure.Advice;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.DeleteHistory;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.Optional;

/** Reports that deleted records may have returned, until the user acknowledges it. */
final class DeletedRecordsProblem {
  private DeletedRecordsProblem() {}

  static Optional<Problem> of(StatusInput input) {
    ClusterKey cluster = input.observed().resource().key();
    return input.operatorState().disruption().deletes().report().map(one -> of(one, cluster));
  }

  private static Problem of(DeleteHistory.Report report, ClusterKey cluster) {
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
        "Deleted records of namespace %s may have returned: %s started or rejoined with storage that may still have them"
            .formatted(namespaces, String.join(", ", report.pods())),
        Advice.of(reason.advice().action(), command));
  }
}
