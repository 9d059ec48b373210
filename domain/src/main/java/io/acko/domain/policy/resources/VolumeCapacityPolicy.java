package io.acko.domain.policy.resources;

import io.acko.domain.observation.ClusterResource;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.storage.Pvc;
import io.acko.domain.status.Reason;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;

/**
 * Holds back a configuration with more or larger data files until the PVCs have grown. The files
 * are sparse, so a server would start on a smaller volume and abort when that is full (8.1.2).
 */
public final class VolumeCapacityPolicy implements ReconcilePolicy {
  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    List<String> small =
        context.pvcs().all().stream()
            .filter(pvc -> context.topology().forPod(pvc.pod()).isPresent())
            .filter(
                pvc ->
                    pvc.isTooSmall(context.resource())
                        && !pvc.growsAtNextMount(context.resource(), context.now()))
            .filter(pvc -> getsLargerFiles(context.resource(), pvc))
            .map(Pvc::describeSize)
            .toList();
    return small.isEmpty()
        ? new PolicyResult.InSync()
        : PolicyResult.waitFor(
            Reason.WAITING_FOR_VOLUME_EXPANSION,
            "The larger data files wait for their volumes: " + String.join("; ", small),
            Duration.ofMinutes(1));
  }

  private static boolean getsLargerFiles(ClusterResource resource, Pvc pvc) {
    ObjectNames names = resource.names();
    BigInteger desired = pvc.fileBytes(resource.spec(), resource.rack(pvc.rack()), names);
    // A change that was never applied in full may have started servers with smaller files.
    BigInteger applied =
        resource
            .appliedSpec()
            .flatMap(spec -> spec.rack(pvc.rack()).map(rack -> pvc.fileBytes(spec, rack, names)))
            .orElse(BigInteger.ZERO);
    return desired.compareTo(applied) > 0;
  }
}
