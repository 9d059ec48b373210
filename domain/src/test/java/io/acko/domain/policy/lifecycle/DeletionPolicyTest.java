package io.acko.domain.policy.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.MetadataPatch;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DeletionPolicyTest {

  /** Otherwise deleting a namespace together with the operator would hang. */
  @Test
  @Tag("B150")
  void addsFinalizerOnlyWhenCleanupIsNeeded() {
    assertThat(amendment(Clusters.spec(3), false, List.of())).isEmpty();
    assertThat(amendment(onClaims("false"), false, List.of())).isEmpty();
    assertThat(amendment(onClaims("true"), false, List.of()))
        .contains(new MetadataPatch.AddFinalizer(ObjectNames.FINALIZER));
  }

  private static ClusterSpec onClaims(String cascade) {
    String volume =
        "{storage: {volumes: [{name: d, cascadeDelete: %s, source: {persistentVolume:"
            + " {size: 1Gi}}, aerospike: {path: /opt/aerospike/data}}]}}";
    return ClusterSpec.read(Clusters.specDocument(3).overlaidBy(Doc.of(volume.formatted(cascade))));
  }

  @Test
  void keepsFinalizerOnLiveCluster() {
    assertThat(amendment(false, List.of(ObjectNames.FINALIZER))).isEmpty();
  }

  @Test
  void removesOnlyOwnFinalizerOnDeletion() {
    assertThat(amendment(true, List.of("someone.else/finalizer", ObjectNames.FINALIZER)))
        .contains(new MetadataPatch.RemoveFinalizer(ObjectNames.FINALIZER));
    assertThat(amendment(true, List.of("someone.else/finalizer"))).isEmpty();
  }

  @Test
  void deletesNothingOfProtectedCluster() {
    PolicyResult result = evaluate(dying(kept("true")));
    assertThat(result)
        .isInstanceOfSatisfying(
            PolicyResult.Wait.class,
            hold -> {
              assertThat(hold.reason().reason().text()).isEqualTo("DeletionProtected");
              assertThat(hold.reason().message()).contains("spec.lifecycle.deletionProtection");
            });
    assertThat(evaluate(dying(kept("false")))).isInstanceOf(PolicyResult.Apply.class);
  }

  private static ClusterSpec kept(String is) {
    return ClusterSpec.read(
        Clusters.specDocument(3).with("lifecycle", Doc.of("{deletionProtection: " + is + "}")));
  }

  private static ClusterResource dying(ClusterSpec spec) {
    ClusterResource alive = Clusters.resource(spec);
    return new ClusterResource(
        alive.key(),
        alive.uid(),
        alive.version(),
        1,
        true,
        new TreeSet<>(List.of(ObjectNames.FINALIZER)),
        alive.annotations(),
        alive.spec(),
        alive.status());
  }

  private static PolicyResult evaluate(ClusterResource resource) {
    return new DeletionPolicy()
        .evaluate(new ReconcileContext(Clusters.bare(resource), Clusters.NOON));
  }

  private static Optional<MetadataPatch> amendment(boolean deleting, List<String> finalizers) {
    return amendment(Clusters.spec(3), deleting, finalizers);
  }

  private static Optional<MetadataPatch> amendment(
      ClusterSpec spec, boolean deleting, List<String> finalizers) {
    ClusterResource alive = Clusters.resource(spec);
    ClusterResource resource =
        new ClusterResource(
            alive.key(),
            alive.uid(),
            alive.version(),
            1,
            deleting,
            new TreeSet<>(finalizers),
            alive.annotations(),
            alive.spec(),
            alive.status());
    PolicyResult result = evaluate(resource);
    if (!(result instanceof PolicyResult.Apply(List<WriteStep> steps, var _, var _))) {
      return Optional.empty();
    }
    WriteStep.PatchMetadata amend = (WriteStep.PatchMetadata) steps.getFirst();
    assertThat(amend.precondition()).isEqualTo(new WritePrecondition(alive.uid(), alive.version()));
    return Optional.of(amend.patch());
  }
}
