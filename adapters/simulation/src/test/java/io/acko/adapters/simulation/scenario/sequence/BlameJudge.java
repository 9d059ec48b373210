package io.acko.adapters.simulation.scenario.sequence;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.scenario.sequence.Failure.Requirement;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.Optional;

/**
 * Checks that no status claims that another tool has scaled a StatefulSet down. It suits only a run
 * in which the operator alone scales the StatefulSets.
 */
final class BlameJudge implements StoreChange.Listener {
  private static final String BLAME = "Something other than the operator has scaled StatefulSet";

  private Optional<Problem> first = Optional.empty();

  @Override
  public void changed(StoreChange change) {
    if (first.isEmpty() && change.isOf(Kinds.CLUSTER)) {
      first =
          change.after().clusterStatus().problems().stream().filter(BlameJudge::blames).findFirst();
    }
  }

  private static boolean blames(Problem problem) {
    return problem.reason() == Reason.STATEFUL_SET_SCALED_DOWN || problem.message().contains(BLAME);
  }

  Optional<Failure> failure() {
    return first.map(problem -> new Failure(Requirement.NO_FALSE_BLAME, problem.message()));
  }
}
