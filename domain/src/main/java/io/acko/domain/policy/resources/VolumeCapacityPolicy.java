package io.acko.domain.policy.resources;

import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.storage.NamespaceStorage;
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
                    pvc.isSmallerThanIn(context.spec())
                        && !pvc.growsAtNextMount(context.spec(), context.now()))
            .filter(pvc -> getsLargerFiles(context, pvc))
            .map(Pvc::describeSize)
            .toList();
    return small.isEmpty()
        ? new PolicyResult.InSync()
        : PolicyResult.waitFor(
            Reason.WAITING_FOR_VOLUME_EXPANSION,
            "The larger data files wait for their volumes: " + String.join("; ", small),
            Duration.ofMinutes(1));
  }

  private static boolean getsLargerFiles(ReconcileContext context, Pvc pvc) {
    BigInteger desired = fileBytes(context.spec(), pvc, context.names());
    return context
        .resource()
        .appliedSpec()
        .filter(applied -> desired.compareTo(fileBytes(applied, pvc, context.names())) > 0)
        .isPresent();
  }

  private static BigInteger fileBytes(ClusterSpec spec, Pvc pvc, ObjectNames names) {
    return spec.rack(pvc.rack()).stream()
        .flatMap(rack -> NamespaceStorage.of(spec, rack, names).stream())
        .map(namespace -> namespace.bytesOn(pvc.volume()))
        .reduce(BigInteger.ZERO, BigInteger::add);
  }
}
