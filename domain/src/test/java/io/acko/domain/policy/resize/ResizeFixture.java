package io.acko.domain.policy.resize;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.PodSize;
import io.acko.domain.observation.ResizeNote;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.topology.PodSpecHash;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A stable cluster of three pods whose kubelets report their resources. */
public abstract class ResizeFixture {
  protected static final String FIRST = "demo-0-2";
  protected static final String SMALL = "{requests: {cpu: 500m}, limits: {memory: 2Gi}}";
  protected static final String LARGE = "{requests: {cpu: 500m}, limits: {memory: 3Gi}}";
  protected static final String DEFERRED =
      "{type: PodResizePending, status: True, reason: Deferred, message: no room}";

  protected TestCluster cluster = running(SMALL);

  protected static ClusterSpec spec(String resources, String more) {
    String podSpec = "{podSpec: {aerospikeContainer: {resources: %s}}}".formatted(resources);
    return ClusterSpec.read(
        Clusters.specDocument(3).overlaidBy(Doc.of(podSpec)).overlaidBy(Doc.of(more)));
  }

  protected static TestCluster running(String resources) {
    ClusterSpec spec = spec(resources, "{}");
    TestCluster cluster = TestCluster.stable(spec);
    cluster.status(cluster.status().withAppliedSpec(spec.document()));
    cluster
        .podNames()
        .forEach(
            pod ->
                cluster
                    .pod(pod)
                    .on("node-" + pod)
                    .sized(size(resources, resources, "", Optional.empty())));
    return cluster;
  }

  protected static PodSize size(
      String requested, String inEffect, String condition, Optional<ResizeNote> note) {
    JsonObject annotations =
        JsonObject.build().putText(ResizeNote.ANNOTATION, note.map(ResizeNote::text)).build();
    return PodSize.read(
        Doc.of(
                """
                {spec: {containers: [{name: aerospike-server, resources: %s}]},
                 status: {conditions: [%s], containerStatuses: [{name: aerospike-server, resources: %s}]}}"""
                    .formatted(requested, condition, inEffect))
            .with("metadata", JsonObject.of("annotations", annotations)));
  }

  protected Optional<InPlaceChange> change() {
    ObservedCluster observed = cluster.observed();
    return InPlaceChange.of(observed, observed.pod(FIRST).orElseThrow(), cluster.now());
  }

  protected ResizeNote note(int secondsAgo, int attempt) {
    String hash = PodSpecHash.digest(cluster.spec(), Rack.IMPLICIT);
    return new ResizeNote(
        hash, cluster.now().minusSeconds(secondsAgo), attempt, Map.of(), Optional.empty());
  }

  protected List<WriteStep> stepsOnPods() {
    return cluster.reconcile().plan().steps().stream()
        .filter(step -> step.target().kind() == ObjectKind.POD)
        .toList();
  }
}
