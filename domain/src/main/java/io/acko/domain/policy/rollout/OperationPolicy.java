package io.acko.domain.policy.rollout;

import io.acko.domain.disruption.DisruptionRequest;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.policy.DisruptionPlanner;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.OperationState;
import io.acko.domain.status.RestartReason;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Makes the pods of an operation on demand anew, as far as the gate lets it. */
public final class OperationPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult examine(ReconcileContext situation) {
    return situation
        .ledger()
        .operation()
        .filter(OperationState::isUnderWay)
        .map(run -> pursue(situation, run))
        .orElseGet(PolicyResult.InSync::new);
  }

  /** Nobody is taken while another is under way, not even where the gate would ignore that one. */
  private static PolicyResult pursue(ReconcileContext situation, OperationState run) {
    List<ObservedPod> left = left(situation, run);
    if (left.size() < run.due().size()) {
      return awaitOthers(situation, run, left);
    }
    return left.stream()
        .filter(pod -> pod.server().isKnownToBeDown())
        .findFirst()
        .map(pod -> repair(situation, run, pod))
        .orElseGet(() -> restart(situation, run, left.getFirst()));
  }

  /** Who is still the pod that it was at the first look. */
  private static List<ObservedPod> left(ReconcileContext situation, OperationState run) {
    return RackTopology.of(situation.observed()).sets().stream()
        .flatMap(set -> set.pods().reversed().stream())
        .flatMap(name -> situation.observed().pod(name).stream())
        .filter(pod -> !pod.terminating() && run.isDue(pod.name(), pod.uid()))
        .toList();
  }

  private static PolicyResult restart(
      ReconcileContext situation, OperationState run, ObservedPod pod) {
    return DisruptionPlanner.plan(
        situation,
        DisruptionRequest.restart(List.of(pod.name()), RestartReason.of(run.kind())),
        "the restart of " + pod.name() + of(run),
        List.of(
            DisruptionPlanner.restartStep(
                situation, pod, RestartReason.of(run.kind()).text() + of(run))));
  }

  /** A budget guards what serves; where most is down it would keep it so. */
  private static PolicyResult repair(
      ReconcileContext situation, OperationState run, ObservedPod pod) {
    return DisruptionPlanner.plan(
        situation,
        DisruptionRequest.repair(pod.name(), RestartReason.of(run.kind())),
        "the repair of " + pod.name() + of(run),
        List.of(
            new Step.Delete(
                new ObjectRef(ObjectKind.POD, pod.name()),
                new WritePrecondition(pod.uid(), pod.version()),
                "does not serve; " + RestartReason.of(run.kind()).text() + of(run))));
  }

  private static PolicyResult awaitOthers(
      ReconcileContext situation, OperationState run, List<ObservedPod> left) {
    List<String> names = left.stream().map(ObservedPod::name).toList();
    String others =
        run.due().keySet().stream()
            .filter(name -> !names.contains(name))
            .map(name -> name + trouble(situation, name))
            .collect(Collectors.joining(", "));
    return new PolicyResult.Wait(
        new WaitReason(
            "OperationInProgress",
            "operation " + run.id() + " waits until it serves again: " + others,
            Optional.empty()));
  }

  private static String trouble(ReconcileContext situation, String name) {
    return situation
        .observed()
        .pod(name)
        .flatMap(ObservedPod::problem)
        .map(trouble -> " (" + trouble + ")")
        .orElse("");
  }

  private static String of(OperationState run) {
    return " for operation " + run.id();
  }
}
