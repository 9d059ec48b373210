package io.acko.domain.state.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.PvcFixtures;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.policy.resources.PvcPolicy;
import io.acko.domain.policy.resources.StatefulSetPolicy;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No test has a status: the profile must not depend on it. */
class PodProfileTest {
  private static final String AS_ROOT = "{podSpec: {securityContext: {runAsUser: 0}}}";

  @Test
  void newClusterIsNonRootAlsoWhenOnlyItsPvcsRemain() {
    List<ObservedObject> created = created("{}");

    assertThat(profiles(created)).containsExactly(PodProfile.NON_ROOT, PodProfile.NON_ROOT);
    assertThat(nextProfile("{}", pvcs(created))).isEqualTo(PodProfile.NON_ROOT);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        AS_ROOT,
        "{podSpec: {aerospikeContainer: {securityContext: {runAsNonRoot: false}}}}",
        "{podSpec: {aerospikeContainer: {securityContext: {privileged: true}}}}",
        "{podSpec: {aerospikeContainer: {securityContext: {capabilities: {add: [IPC_LOCK]}}}}}",
        "{aerospikeConfig: {service: {user: aerospike}}}",
        "{aerospikeConfig: {service: {auto-pin: cpu}}}",
        "{aerospikeConfig: {network: {service: {port: 443}}}}",
        "{storage: {volumes: [{name: d, source: {hostPath: {path: /d}}, aerospike: {path: /d}}]}}",
        "{storage: {volumes: [{name: d, source: {persistentVolume: {volumeMode: Block}}}]}}"
      })
  void rackStaysRootAfterTheSpecHasNeededIt(String change) {
    List<ObservedObject> created = created(change);

    assertThat(profiles(created)).containsOnly(PodProfile.ROOT);
    assertThat(nextProfile("{}", created)).isEqualTo(PodProfile.ROOT);
    assertThat(nextProfile("{podSpec: {securityContext: {runAsNonRoot: true}}}", created))
        .isEqualTo(PodProfile.NON_ROOT);
  }

  @Test
  void readOnlyHostPathNeedsNoRoot() {
    String volume =
        "{name: t, source: {hostPath: {path: /t}}, aerospike: {path: /t, readOnly: true}}";

    assertThat(nextProfile("{storage: {volumes: [" + volume + "]}}", List.of()))
        .isEqualTo(PodProfile.NON_ROOT);
  }

  @Test
  void pvcRecordsThatRootHasWrittenToIt() {
    List<ObservedObject> objects = new ArrayList<>(created("{}"));
    objects.set(0, applied(new StatefulSetPolicy(), observed(AS_ROOT, objects)).getFirst());

    List<ObservedObject> pvcs = applied(new PvcPolicy(), observed(AS_ROOT, objects));

    assertThat(nextProfile("{}", pvcs)).isEqualTo(PodProfile.ROOT);
  }

  @Test
  void clusterWithoutTheAnnotationNeverBecomesNonRoot() {
    List<ObservedObject> old = created("{}").stream().map(PodProfileTest::unannotated).toList();
    String otherRack = "{rackConfig: {racks: [{id: 7}]}}";

    assertThat(nextProfile("{}", old)).isEqualTo(PodProfile.LEGACY);
    assertThat(nextProfile("{}", pvcs(old))).isEqualTo(PodProfile.LEGACY);
    assertThat(nextProfile(otherRack, List.of(old.getFirst()))).isEqualTo(PodProfile.LEGACY);
    assertThat(profiles(applied(new StatefulSetPolicy(), observed("{}", old))))
        .containsExactly(PodProfile.LEGACY);
  }

  @Test
  void unannotatedPvcDoesNotMakeRunningRackRoot() {
    List<ObservedObject> created = created("{}");

    assertThat(nextProfile("{}", List.of(created.getFirst(), unannotated(created.getLast()))))
        .isEqualTo(PodProfile.NON_ROOT);
  }

  @Test
  void terminatingPvcOfDeletedClusterIsIgnored() {
    ObservedObject pvc = PvcFixtures.terminating(unannotated(created("{}").getLast()));

    assertThat(nextProfile("{}", List.of(pvc))).isEqualTo(PodProfile.NON_ROOT);
  }

  /** Returns the StatefulSet of a new cluster, then its PVCs. */
  private static List<ObservedObject> created(String change) {
    List<ObservedObject> objects =
        new ArrayList<>(applied(new StatefulSetPolicy(), observed(change, List.of())));
    objects.addAll(PvcFixtures.of(objects.getFirst(), "demo-0-0"));
    return objects;
  }

  private static List<ObservedObject> applied(ReconcilePolicy policy, ObservedCluster observed) {
    List<WriteStep> steps =
        ((PolicyResult.Apply) policy.evaluate(new ReconcileContext(observed, Clusters.NOON)))
            .steps();
    ObservedCluster after = Clusters.after(observed, steps);
    return steps.stream().map(step -> after.object(step.target()).orElseThrow()).toList();
  }

  private static ObservedCluster observed(String change, List<ObservedObject> objects) {
    ClusterSpec spec =
        ClusterSpec.read(Clusters.persistent(2).document().overlaidBy(Doc.of(change)));
    TreeMap<ObjectRef, ObservedObject> byRef = new TreeMap<>();
    objects.forEach(object -> byRef.put(object.ref(), object));
    ObservedCluster observed =
        ObservedCluster.of(Clusters.resource(spec), byRef, List.of(), Map.of());
    return objects.isEmpty() ? observed : Clusters.withPods(observed, 2, 2);
  }

  private static PodProfile nextProfile(String change, List<ObservedObject> objects) {
    ObservedCluster observed = observed(change, objects);
    return PodProfile.of(observed, observed.resource().spec().racks().getFirst());
  }

  private static List<PodProfile> profiles(List<ObservedObject> objects) {
    return objects.stream().map(PodProfile::on).toList();
  }

  private static List<ObservedObject> pvcs(List<ObservedObject> objects) {
    return objects.stream()
        .filter(object -> object.ref().kind() == ObjectKind.PERSISTENT_VOLUME_CLAIM)
        .toList();
  }

  private static ObservedObject unannotated(ObservedObject object) {
    JsonObject body =
        object.body().with("metadata", object.body().map("metadata").without("annotations"));
    return new ObservedObject(
        object.ref(), object.uid(), object.version(), object.owner(), object.terminating(), body);
  }
}
