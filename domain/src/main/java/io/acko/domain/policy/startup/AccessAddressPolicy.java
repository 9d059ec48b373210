package io.acko.domain.policy.startup;

import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.TemplateResolution;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.state.topology.AccessAddressResolver;
import java.util.List;

/** Tells pods that wait for them the addresses that are known. */
public final class AccessAddressPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult examine(ReconcileContext situation) {
    // The template may change which addresses are advertised.
    if (situation.resource().template() instanceof TemplateResolution.Unavailable) {
      return new PolicyResult.InSync();
    }
    AccessAddressResolver advertising = new AccessAddressResolver(situation.observed());
    List<Step> steps =
        situation.observed().pods().stream()
            .filter(ObservedPod::awaitsAddresses)
            .flatMap(
                pod ->
                    advertising.of(pod).known().filter(text -> !text.isEmpty()).stream()
                        .<Step>map(text -> tell(pod, text)))
            .toList();
    return PolicyResult.of(steps);
  }

  private static Step tell(ObservedPod pod, String text) {
    return new Step.Annotate(
        new ObjectRef(ObjectKind.POD, pod.name()),
        ObjectNames.ADVERTISED,
        text,
        new WritePrecondition(pod.uid(), pod.version()));
  }
}
