package io.acko.adapters.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.kubernetes.ResourceWriter;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.AppliedSettings;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ContainerSize;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.PodAdmission;
import io.acko.domain.observation.ResizeNote;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.MetadataPatch;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The contract of every {@link ResourceWriter} implementation. */
public abstract class ResourceWriterContract {
  private static final String FINALIZER = "acko.io/storage-finalizer";
  private static final String ANNOTATION = "acko.io/force-reconcile";

  /** A UID that no object has. */
  private static final Uid NONE = new Uid("00000000-0000-4000-8000-000000000000");

  private static final Map<String, String> DATA = Map.of("aerospike.conf", "namespace test {}");

  protected abstract ContractEnvironment environment();

  protected abstract ResourceWriter writer();

  @Test
  void createsMissingObject() {
    ClusterResource owner = environment().createCluster();

    ResourceVersion version = done(create(owner, Fixtures.configMap(owner, DATA)));

    ObservedObject object = object(owner);
    assertThat(object.version()).isEqualTo(version);
    assertThat(object.owner()).contains(owner.uid());
    assertThat(object.body().map("data").texts()).isEqualTo(DATA);
  }

  @Test
  void dryRunChangesNothing() {
    ClusterResource owner = environment().createCluster();
    Manifest manifest = Fixtures.configMap(owner, DATA);

    assertThat(writer().dryRun(owner, new WriteStep.Apply(manifest, Optional.empty()))).isEmpty();
    assertThat(environment().object(owner.key(), Fixtures.settings(owner))).isEmpty();

    ResourceVersion version = done(create(owner, manifest));
    Manifest changed = Fixtures.configMap(owner, Map.of("aerospike.conf", "other"));
    Optional<Uid> there = Optional.of(object(owner).uid());
    assertThat(writer().dryRun(owner, new WriteStep.Apply(changed, there))).isEmpty();
    assertThat(object(owner).version()).isEqualTo(version);
  }

  @Test
  void dryRunReportsRejection() {
    ClusterResource owner = environment().createCluster();
    Manifest impossible = Fixtures.configMap(owner, Map.of("a key", "with a space"));

    Optional<Failure> reported =
        writer().dryRun(owner, new WriteStep.Apply(impossible, Optional.empty()));

    assertThat(reported.map(Failure::reason)).contains(FailureReason.REJECTED_BY_API_SERVER);
    assertThat(create(owner, impossible)).isEqualTo(new StepOutcome.Failed(reported.orElseThrow()));
  }

  @Test
  void dryRunOfAPodCreatesNothing() {
    ClusterResource owner = environment().createCluster();
    assertThat(writer().dryRunPod(owner.key(), pod("successor")))
        .isEqualTo(new PodAdmission.Admitted());
    assertThat(environment().object(owner.key(), new ObjectRef(ObjectKind.POD, "successor")))
        .isEmpty();
  }

  /**
   * The API server runs admission before it answers {@code AlreadyExists}, so a dry run also checks
   * a pod whose name is taken.
   */
  @Test
  void dryRunJudgesAPodWhoseNameIsTaken() {
    ClusterResource owner = environment().createCluster();
    JsonObject pod = pod("running");
    done(
        create(
            owner,
            Manifest.owned(
                owner,
                new ObjectRef(ObjectKind.POD, "running"),
                Map.of(),
                JsonObject.EMPTY,
                JsonObject.of("spec", pod.map("spec")))));
    JsonObject refused =
        pod.overlaidBy(JsonObject.of("spec", JsonObject.of("priorityClassName", "absent")));

    assertThat(writer().dryRunPod(owner.key(), pod)).isEqualTo(new PodAdmission.Admitted());
    assertThat(writer().dryRunPod(owner.key(), refused))
        .isInstanceOfSatisfying(
            PodAdmission.Refused.class,
            answer ->
                assertThat(answer.failure().reason()).isEqualTo(FailureReason.REFERENCE_NOT_FOUND));
  }

  private static JsonObject pod(String name) {
    JsonObject container = JsonObject.ofTexts(Map.of("name", "server", "image", "aerospike"));
    return JsonObject.ofTexts(Map.of("apiVersion", "v1", "kind", "Pod"))
        .with("metadata", JsonObject.of("name", name))
        .with("spec", JsonObject.of("containers", JsonArray.of(container)));
  }

  @Test
  void dryRunIgnoresConflict() {
    ClusterResource owner = environment().createCluster();
    Manifest manifest = Fixtures.configMap(owner, DATA);
    done(create(owner, manifest));

    assertThat(writer().dryRun(owner, new WriteStep.Apply(manifest, Optional.empty()))).isEmpty();
    assertThat(writer().dryRun(owner, new WriteStep.Apply(manifest, Optional.of(NONE)))).isEmpty();
  }

  /**
   * The operator tries to create a StatefulSet whose name is taken. This must not be a permanent
   * failure, because the name can become free again, for example when the StatefulSet of a deleted
   * cluster is garbage collected.
   */
  @Test
  void nameCollisionIsNeverPermanent() {
    ClusterResource owner = environment().createCluster();
    Manifest former = Fixtures.statefulSet(owner);
    done(create(owner, former));
    JsonObject spec =
        former.body().map("spec").with("podManagementPolicy", JsonValue.of("OrderedReady"));
    Manifest desired = new Manifest(former.ref(), former.body().with("spec", spec));

    assertThat(writer().dryRun(owner, new WriteStep.Apply(desired, Optional.empty()))).isEmpty();
    superseded(create(owner, desired));
  }

  @Test
  void repeatedApplyChangesNothing() {
    ClusterResource owner = environment().createCluster();
    Manifest manifest = Fixtures.configMap(owner, DATA);
    ResourceVersion version = done(create(owner, manifest));

    StepOutcome again = change(owner, manifest, object(owner).uid());

    assertThat(again).isIn(new StepOutcome.Done(version), new StepOutcome.Unchanged());
    assertThat(object(owner).version()).isEqualTo(version);
  }

  @Test
  @Tag("B130")
  void applyRemovesOmittedFieldAndKeepsForeignFields() {
    ClusterResource owner = environment().createCluster();
    done(create(owner, Fixtures.configMap(owner, Map.of("kept", "1", "dropped", "1"))));
    environment().touch(owner.key(), Fixtures.settings(owner));

    Manifest changed = Fixtures.configMap(owner, Map.of("kept", "2"));
    done(change(owner, changed, object(owner).uid()));

    assertThat(object(owner).body().map("data").texts()).isEqualTo(Map.of("kept", "2"));
    assertThat(object(owner).body().map("metadata").map("annotations").texts())
        .containsKey(ContractEnvironment.TOUCHED);
  }

  @Test
  @Tag("B123")
  @Tag("F151")
  void applyRevertsDrift() {
    ClusterResource owner = environment().createCluster();
    ObservedObject theirs =
        environment()
            .create(owner.key(), Fixtures.configMap(owner, Map.of("aerospike.conf", "edited")));

    done(change(owner, Fixtures.configMap(owner, DATA), theirs.uid()));

    assertThat(object(owner).body().map("data").texts()).isEqualTo(DATA);
  }

  @Test
  void applyKeepsObjectWithOtherUid() {
    ClusterResource owner = environment().createCluster();
    ResourceVersion version = done(create(owner, Fixtures.configMap(owner, DATA)));

    superseded(change(owner, Fixtures.configMap(owner, Map.of()), NONE));

    assertThat(object(owner).version()).isEqualTo(version);
  }

  @Test
  void versionedApplyKeepsNewerObject() {
    ClusterResource owner = environment().createCluster();
    Manifest first = Fixtures.configMap(owner, DATA);
    Optional<ResourceVersion> seen = Optional.of(done(create(owner, first)));
    Optional<Uid> uid = Optional.of(object(owner).uid());
    Manifest second = Fixtures.configMap(owner, Map.of("later", "yes"));
    ResourceVersion later = done(writer().write(owner, new WriteStep.Apply(second, uid, seen)));

    superseded(writer().write(owner, new WriteStep.Apply(first, uid, seen)));

    assertThat(object(owner).version()).isEqualTo(later);
  }

  @Test
  void applyDoesNotRecreateDeletedObject() {
    ClusterResource owner = environment().createCluster();

    superseded(change(owner, Fixtures.configMap(owner, DATA), NONE));

    assertThat(environment().object(owner.key(), Fixtures.settings(owner))).isEmpty();
  }

  @Test
  void unownedObjectIsKeptAndReportedAsFailure() {
    ClusterResource owner = environment().createCluster();
    ObservedObject stranger = environment().create(owner.key(), Fixtures.unownedConfigMap(owner));

    StepOutcome outcome = create(owner, Fixtures.configMap(owner, DATA));

    assertThat(outcome)
        .isInstanceOfSatisfying(
            StepOutcome.Failed.class,
            failed ->
                assertThat(failed.failure().reason()).isEqualTo(FailureReason.CONFLICTING_OWNER));
    assertThat(object(owner).version()).isEqualTo(stranger.version());
  }

  /**
   * A cluster was recreated with the same name, and a ConfigMap of the old cluster still exists.
   */
  @Test
  void objectOfDeletedNamesakeIsAwaited() {
    ClusterResource former = environment().createCluster();
    environment().create(former.key(), Fixtures.configMap(former, DATA));
    ClusterResource owner =
        new ClusterResource(
            former.key(),
            new Uid("successor"),
            former.version(),
            1,
            /* deleting= */ false,
            former.finalizers(),
            former.annotations(),
            former.spec(),
            former.status());

    StepOutcome outcome = create(owner, Fixtures.configMap(owner, DATA));

    assertThat(outcome)
        .isInstanceOf(StepOutcome.Conflict.class)
        .asString()
        .contains("a deleted AerospikeCluster of the same name");
  }

  @Test
  void creatingExistingOwnObjectIsConflict() {
    ClusterResource owner = environment().createCluster();
    ResourceVersion version = done(create(owner, Fixtures.configMap(owner, DATA)));

    superseded(create(owner, Fixtures.configMap(owner, Map.of())));

    assertThat(object(owner).version()).isEqualTo(version);
  }

  @Test
  void addsFinalizerOnceAndRemovesIt() {
    ClusterResource bare = environment().createCluster();

    ResourceVersion added = done(amend(bare, new MetadataPatch.AddFinalizer(FINALIZER)));
    ClusterResource guarded = reload(bare);
    assertThat(guarded.version()).isEqualTo(added);
    assertThat(guarded.finalizers()).containsExactly(FINALIZER);
    assertThat(amend(guarded, new MetadataPatch.AddFinalizer(FINALIZER)))
        .isEqualTo(new StepOutcome.Unchanged());

    done(amend(guarded, new MetadataPatch.RemoveFinalizer(FINALIZER)));
    assertThat(reload(bare).finalizers()).isEmpty();
    assertThat(amend(reload(bare), new MetadataPatch.RemoveFinalizer(FINALIZER)))
        .isEqualTo(new StepOutcome.Unchanged());
  }

  @Test
  void keepsOtherFinalizers() {
    ClusterResource owner = environment().createCluster(Map.of(), Set.of("example.com/theirs"));

    done(amend(owner, new MetadataPatch.AddFinalizer(FINALIZER)));
    assertThat(reload(owner).finalizers()).containsExactly(FINALIZER, "example.com/theirs");
    done(amend(reload(owner), new MetadataPatch.RemoveFinalizer(FINALIZER)));

    assertThat(reload(owner).finalizers()).containsExactly("example.com/theirs");
  }

  @Test
  @Tag("B153")
  void finalizerPatchRequiresSameVersion() {
    ClusterResource owner = environment().createCluster(Map.of(), Set.of(FINALIZER));
    environment().touch(owner.key());

    superseded(amend(owner, new MetadataPatch.RemoveFinalizer(FINALIZER)));
    superseded(amend(owner, new MetadataPatch.AddFinalizer("example.com/other")));

    assertThat(reload(owner).finalizers()).containsExactly(FINALIZER);
  }

  @Test
  void removingLastFinalizerCompletesDeletion() {
    ClusterResource owner = environment().createCluster(Map.of(), Set.of(FINALIZER));
    environment().deleteCluster(owner.key());

    done(amend(reload(owner), new MetadataPatch.RemoveFinalizer(FINALIZER)));

    assertThat(environment().cluster(owner.key())).isEmpty();
  }

  @Test
  void removesAnnotationDespiteConcurrentUpdate() {
    ClusterResource owner = environment().createCluster(Map.of(ANNOTATION, "true"), Set.of());
    environment().touch(owner.key());

    done(amend(owner, new MetadataPatch.RemoveAnnotation(ANNOTATION, "true")));

    assertThat(reload(owner).annotations())
        .doesNotContainKey(ANNOTATION)
        .containsKey(ContractEnvironment.TOUCHED);
  }

  @Test
  void keepsAnnotationWithDifferentValue() {
    ClusterResource owner = environment().createCluster(Map.of(ANNOTATION, "again"), Set.of());

    superseded(amend(owner, new MetadataPatch.RemoveAnnotation(ANNOTATION, "true")));

    assertThat(reload(owner).annotations()).containsEntry(ANNOTATION, "again");
  }

  @Test
  @Tag("B153")
  void patchingDeletedResourceIsConflict() {
    ClusterResource owner = environment().createCluster(Map.of(ANNOTATION, "true"), Set.of());
    environment().deleteCluster(owner.key());

    superseded(amend(owner, new MetadataPatch.RemoveAnnotation(ANNOTATION, "true")));
    superseded(amend(owner, new MetadataPatch.AddFinalizer(FINALIZER)));
  }

  @Test
  void deletesObjectOnce() {
    ClusterResource owner = environment().createCluster();
    done(create(owner, Fixtures.configMap(owner, DATA)));
    WriteStep.Delete step =
        new WriteStep.Delete(Fixtures.settings(owner), precondition(object(owner)), "tested");

    assertThat(writer().write(owner, step)).isInstanceOf(StepOutcome.Done.class);

    assertThat(environment().object(owner.key(), Fixtures.settings(owner))).isEmpty();
    assertThat(writer().write(owner, step)).isEqualTo(new StepOutcome.Unchanged());
  }

  @Test
  void deleteRequiresSameVersion() {
    ClusterResource owner = environment().createCluster();
    done(create(owner, Fixtures.configMap(owner, DATA)));
    ObservedObject before = object(owner);
    environment().touch(owner.key(), Fixtures.settings(owner));

    superseded(
        writer()
            .write(
                owner,
                new WriteStep.Delete(Fixtures.settings(owner), precondition(before), "tested")));
    superseded(
        writer()
            .write(
                owner,
                new WriteStep.Delete(
                    Fixtures.settings(owner),
                    new WritePrecondition(NONE, object(owner).version()),
                    "tested")));

    assertThat(object(owner).uid()).isEqualTo(before.uid());
  }

  @Test
  void evictsPod() {
    ClusterResource owner = environment().createCluster();
    String pod = owner.names().pod(0, 0);
    WritePrecondition seen = pod(owner, pod);

    done(
        writer()
            .write(
                owner,
                new WriteStep.RestartPod(pod, seen, "restart", WriteStep.RemovalMethod.EVICT)));

    assertThat(environment().isPodPresent(owner.key(), pod)).isFalse();
  }

  @Test
  void evictionRequiresSamePod() {
    ClusterResource owner = environment().createCluster();
    String pod = owner.names().pod(0, 0);
    WritePrecondition seen = pod(owner, pod);

    superseded(
        writer()
            .write(
                owner,
                new WriteStep.RestartPod(
                    pod,
                    new WritePrecondition(NONE, seen.version()),
                    "restart",
                    WriteStep.RemovalMethod.EVICT)));
    superseded(
        writer()
            .write(
                owner,
                new WriteStep.RestartPod(
                    pod,
                    new WritePrecondition(seen.uid(), new ResourceVersion("1")),
                    "restart",
                    WriteStep.RemovalMethod.EVICT)));

    assertThat(environment().isPodPresent(owner.key(), pod)).isTrue();
  }

  @Test
  void evictingMissingPodIsConflict() {
    ClusterResource owner = environment().createCluster();

    superseded(
        writer()
            .write(
                owner,
                new WriteStep.RestartPod(
                    owner.names().pod(0, 0),
                    new WritePrecondition(NONE, new ResourceVersion("1")),
                    "restart",
                    WriteStep.RemovalMethod.EVICT)));
  }

  /**
   * While the operator restarts a pod, its own PDB blocks pod evictions. A restart that deletes the
   * pod must still succeed.
   */
  @Test
  void deletesPodDespitePdb() {
    ClusterResource owner = environment().createCluster();
    String pod = owner.names().pod(0, 0);
    WritePrecondition seen = pod(owner, pod);
    environment().forbidEvictions(owner.key());

    done(
        writer()
            .write(
                owner,
                new WriteStep.RestartPod(pod, seen, "restart", WriteStep.RemovalMethod.DELETE)));

    assertThat(environment().isPodPresent(owner.key(), pod)).isFalse();
  }

  @Test
  @Tag("B135")
  void podDeletionRequiresSamePod() {
    ClusterResource owner = environment().createCluster();
    String pod = owner.names().pod(0, 0);
    WritePrecondition seen = pod(owner, pod);

    superseded(deleted(owner, pod, new WritePrecondition(NONE, seen.version())));
    superseded(deleted(owner, pod, new WritePrecondition(seen.uid(), new ResourceVersion("1"))));

    assertThat(environment().isPodPresent(owner.key(), pod)).isTrue();
  }

  @Test
  void deletingMissingPodIsConflict() {
    ClusterResource owner = environment().createCluster();
    WritePrecondition none = new WritePrecondition(NONE, new ResourceVersion("1"));

    superseded(deleted(owner, owner.names().pod(0, 0), none));
  }

  private StepOutcome deleted(ClusterResource owner, String pod, WritePrecondition seen) {
    return writer()
        .write(
            owner, new WriteStep.RestartPod(pod, seen, "restart", WriteStep.RemovalMethod.DELETE));
  }

  /**
   * In this test, no kubelet confirms that the pod has stopped, as on an unreachable Kubernetes
   * node. A normal deletion therefore leaves the pod terminating.
   */
  @Test
  void onlyForceDeletionRemovesPodWithoutItsKubelet() {
    ClusterResource owner = environment().createCluster();
    String pod = owner.names().pod(0, 0);
    ObjectRef ref = new ObjectRef(ObjectKind.POD, pod);
    done(deleted(owner, pod, pod(owner, pod)));
    ObservedObject stuck = environment().object(owner.key(), ref).orElseThrow();
    assertThat(stuck.terminating()).isTrue();

    done(forced(owner, pod, new WritePrecondition(stuck.uid(), stuck.version())));

    // The StatefulSet may already have created a pod with the same name.
    assertThat(environment().object(owner.key(), ref).map(ObservedObject::uid))
        .isNotEqualTo(Optional.of(stuck.uid()));
  }

  @Test
  void forceDeletionRequiresSamePod() {
    ClusterResource owner = environment().createCluster();
    String pod = owner.names().pod(0, 0);
    WritePrecondition seen = pod(owner, pod);

    superseded(forced(owner, pod, new WritePrecondition(NONE, seen.version())));
    superseded(forced(owner, pod, new WritePrecondition(seen.uid(), new ResourceVersion("1"))));
    superseded(forced(owner, owner.names().pod(0, 7), seen));

    assertThat(environment().isPodPresent(owner.key(), pod)).isTrue();
  }

  private StepOutcome forced(ClusterResource owner, String pod, WritePrecondition seen) {
    return writer()
        .write(owner, new WriteStep.RestartPod(pod, seen, "lost", WriteStep.RemovalMethod.FORCE));
  }

  @Test
  void evictionBlockedByPdbIsDeferred() {
    ClusterResource owner = environment().createCluster();
    String pod = owner.names().pod(0, 0);
    WritePrecondition seen = pod(owner, pod);
    environment().forbidEvictions(owner.key());

    assertThat(
            writer()
                .write(
                    owner,
                    new WriteStep.RestartPod(pod, seen, "restart", WriteStep.RemovalMethod.EVICT)))
        .isInstanceOf(StepOutcome.Deferred.class);

    assertThat(environment().isPodPresent(owner.key(), pod)).isTrue();
  }

  @Test
  void deletesUnreadyPodDespitePdb() {
    ClusterResource owner = environment().createCluster();
    String pod = owner.names().pod(0, 0);
    WritePrecondition seen = pod(owner, pod);
    environment().forbidEvictions(owner.key());

    done(
        writer()
            .write(
                owner,
                new WriteStep.Delete(new ObjectRef(ObjectKind.POD, pod), seen, "does not serve")));

    assertThat(environment().isPodPresent(owner.key(), pod)).isFalse();
  }

  @Test
  void recordsConfigHashOnPod() {
    ClusterResource owner = environment().createCluster();
    String pod = owner.names().pod(0, 0);

    done(writer().write(owner, recordSettings(pod, pod(owner, pod))));

    assertThat(annotations(owner, pod))
        .containsEntry(ObjectNames.CONFIG_HASH, "hash")
        .containsEntry(ObjectNames.APPLIED_SETTINGS, "file old\nservice proto-fd-max 2000\n")
        .containsEntry(ObjectNames.DYNAMIC_CONFIG_RUN_ID, "containerd://1");
  }

  private static WriteStep.RecordSettings recordSettings(String pod, WritePrecondition seen) {
    AppliedSettings settings =
        new AppliedSettings(
            "old",
            "containerd://1",
            List.of(new AppliedSettings.Setting("service", "proto-fd-max", "2000")));
    return new WriteStep.RecordSettings(pod, "hash", settings, /* avoidsRestart= */ true, seen);
  }

  @Test
  @Tag("F116")
  void setsAndClearsReadinessGate() {
    ClusterResource owner = environment().createCluster();
    String pod = owner.names().pod(0, 0);
    Uid uid = pod(owner, pod).uid();
    for (boolean holds : List.of(true, false, true)) {
      done(writer().write(owner, vouch(pod, holds, uid)));
      assertThat(environment().isReadinessGateTrue(owner.key(), pod)).isEqualTo(holds);
    }
  }

  /**
   * The write checks the pod's UID but not its resource version, because the kubelet's status
   * updates change that version constantly.
   */
  @Test
  void readinessGateRequiresSameUid() {
    ClusterResource owner = environment().createCluster();
    String pod = owner.names().pod(0, 0);
    pod(owner, pod);
    boolean before = environment().isReadinessGateTrue(owner.key(), pod);

    superseded(writer().write(owner, vouch(pod, !before, NONE)));
    superseded(writer().write(owner, vouch("demo-9-9", /* holds= */ true, NONE)));

    assertThat(environment().isReadinessGateTrue(owner.key(), pod)).isEqualTo(before);
  }

  /** Returns a step that sets the pod's readiness gate to the value of {@code holds}. */
  private static WriteStep.SetReadinessGate vouch(String pod, boolean holds, Uid uid) {
    return new WriteStep.SetReadinessGate(
        pod, holds, "AerospikeReady", "", Instant.parse("2026-06-01T12:00:00Z"), uid);
  }

  @Test
  void configHashRequiresSamePod() {
    ClusterResource owner = environment().createCluster();
    String pod = owner.names().pod(0, 0);
    WritePrecondition seen = pod(owner, pod);
    WritePrecondition another = new WritePrecondition(NONE, seen.version());
    WritePrecondition gone = new WritePrecondition(seen.uid(), new ResourceVersion("1"));

    superseded(writer().write(owner, recordSettings(pod, another)));
    superseded(writer().write(owner, recordSettings(pod, gone)));
    superseded(writer().write(owner, recordSettings("demo-9-9", gone)));

    assertThat(annotations(owner, pod)).doesNotContainKey(ObjectNames.DYNAMIC_CONFIG_RUN_ID);
  }

  @Test
  void resizeRequiresTheObservedPod() {
    ClusterResource owner = environment().createCluster();
    String pod = owner.names().pod(0, 0);
    WritePrecondition outdated =
        new WritePrecondition(pod(owner, pod).uid(), new ResourceVersion("1"));
    ContainerSize size = ContainerSize.read(JsonObject.of("requests", JsonObject.of("cpu", "1")));
    ResizeNote note = new ResizeNote("hash", Instant.EPOCH, 1, Map.of(), Optional.empty());

    superseded(
        writer()
            .write(
                owner,
                new WriteStep.ResizePod(
                    pod, Map.of(ObjectNames.SERVER_CONTAINER, size), note, outdated)));
  }

  @Test
  void annotatesPodConditionallyAndKeepsOtherAnnotations() {
    ClusterResource owner = environment().createCluster();
    String pod = owner.names().pod(0, 0);
    ObjectRef ref = new ObjectRef(ObjectKind.POD, pod);
    WritePrecondition seen = pod(owner, pod);

    ResourceVersion first = done(annotate(owner, ref, ANNOTATION, "one", seen));
    done(
        annotate(owner, ref, "example.com/other", "two", new WritePrecondition(seen.uid(), first)));
    superseded(annotate(owner, ref, ANNOTATION, "late", seen));
    superseded(annotate(owner, ref, ANNOTATION, "other", new WritePrecondition(NONE, first)));
    superseded(
        annotate(owner, new ObjectRef(ObjectKind.POD, "demo-9-9"), ANNOTATION, "value", seen));

    assertThat(annotations(owner, pod))
        .containsEntry(ANNOTATION, "one")
        .containsEntry("example.com/other", "two");
  }

  private StepOutcome annotate(
      ClusterResource owner, ObjectRef ref, String name, String value, WritePrecondition seen) {
    return writer().write(owner, new WriteStep.Annotate(ref, name, value, seen));
  }

  private Map<String, String> annotations(ClusterResource owner, String pod) {
    return environment()
        .object(owner.key(), new ObjectRef(ObjectKind.POD, pod))
        .orElseThrow()
        .body()
        .map("metadata")
        .map("annotations")
        .texts();
  }

  @Test
  void scaleChangesOnlyReplicas() {
    ClusterResource owner = environment().createCluster();
    ObservedObject before = environment().create(owner.key(), Fixtures.statefulSet(owner));

    done(scaleWithRetries(owner, before.ref()));

    ObservedObject after = environment().object(owner.key(), before.ref()).orElseThrow();
    assertThat(after.uid()).isEqualTo(before.uid());
    assertThat(after.body().at("spec", "replicas").flatMap(JsonValue::asInteger)).contains(1);
    assertThat(Fixtures.statefulSet(owner).digest())
        .isEqualTo(after.body().text("metadata", "annotations", Manifest.DIGEST).orElse(""));
    assertThat(after.body().at("spec", "template")).isEqualTo(before.body().at("spec", "template"));
  }

  @Test
  void scaleRequiresSameVersion() {
    ClusterResource owner = environment().createCluster();
    ObservedObject before = environment().create(owner.key(), Fixtures.statefulSet(owner));
    WritePrecondition stale = new WritePrecondition(before.uid(), new ResourceVersion("1"));

    superseded(writer().write(owner, rescale(before, stale)));
    superseded(
        writer().write(owner, rescale(before, new WritePrecondition(NONE, before.version()))));

    ObservedObject after = environment().object(owner.key(), before.ref()).orElseThrow();
    assertThat(after.body().at("spec", "replicas").flatMap(JsonValue::asInteger)).contains(0);
  }

  @Test
  void doesNotScaleMissingStatefulSet() {
    ClusterResource owner = environment().createCluster();
    ObjectRef gone = owner.names().statefulSet(0);

    superseded(
        writer()
            .write(
                owner,
                new WriteStep.Scale(
                    gone, 0, 1, new WritePrecondition(NONE, new ResourceVersion("1")), "tested")));
  }

  private static WriteStep.ApiWrite rescale(ObservedObject set, WritePrecondition seen) {
    return new WriteStep.Scale(set.ref(), 0, 1, seen, "tested");
  }

  /** Retries, because the real controller's status updates change the version. */
  private StepOutcome scaleWithRetries(ClusterResource owner, ObjectRef set) {
    StepOutcome outcome = new StepOutcome.Conflict("not tried");
    for (int i = 0; i < 20 && outcome instanceof StepOutcome.Conflict; i++) {
      ObservedObject now = environment().object(owner.key(), set).orElseThrow();
      outcome = writer().write(owner, rescale(now, precondition(now)));
    }
    return outcome;
  }

  /** Creates a StatefulSet and a ready pod, and returns the pod's UID and resource version. */
  private WritePrecondition pod(ClusterResource owner, String name) {
    ObservedObject set = environment().create(owner.key(), Fixtures.statefulSet(owner));
    return environment().createPod(owner.key(), name, set.ref(), set.uid());
  }

  private StepOutcome create(ClusterResource owner, Manifest manifest) {
    return writer().write(owner, new WriteStep.Apply(manifest, Optional.empty()));
  }

  private StepOutcome change(ClusterResource owner, Manifest manifest, Uid expected) {
    return writer().write(owner, new WriteStep.Apply(manifest, Optional.of(expected)));
  }

  private StepOutcome amend(ClusterResource owner, MetadataPatch amendment) {
    ObjectRef self = owner.names().self();
    WritePrecondition seen = new WritePrecondition(owner.uid(), owner.version());
    return writer().write(owner, new WriteStep.PatchMetadata(self, amendment, seen));
  }

  private ObservedObject object(ClusterResource owner) {
    return environment().object(owner.key(), Fixtures.settings(owner)).orElseThrow();
  }

  private ClusterResource reload(ClusterResource owner) {
    return environment().cluster(owner.key()).orElseThrow();
  }

  private static WritePrecondition precondition(ObservedObject object) {
    return new WritePrecondition(object.uid(), object.version());
  }

  private static ResourceVersion done(StepOutcome outcome) {
    assertThat(outcome).isInstanceOf(StepOutcome.Done.class);
    return ((StepOutcome.Done) outcome).version();
  }

  /** Asserts that the write ended with a conflict. */
  private static void superseded(StepOutcome outcome) {
    assertThat(outcome).isInstanceOf(StepOutcome.Conflict.class);
  }
}
