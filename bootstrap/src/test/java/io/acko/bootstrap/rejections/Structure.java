package io.acko.bootstrap.rejections;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.adapters.crd.schema.SchemaValidator;
import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.admission.AdmissionOperation;
import io.acko.domain.admission.AdmissionRequest;
import io.acko.domain.admission.AdmissionResult;
import io.acko.domain.admission.SpecValidator;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.backup.job.JobManifest;
import io.acko.domain.backup.job.SampleJobs;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.AgentImage;
import io.acko.domain.manifest.DefaultSecurityContext;
import io.acko.domain.manifest.NetworkPolicyManifest;
import io.acko.domain.manifest.ServiceManifests;
import io.acko.domain.manifest.StatefulSetManifest;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.Manifest;
import io.acko.domain.spec.BackupJobSettings;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.NetworkSettings;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.storage.VolumeInitMarker;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One example of {@code rejections/structures.yaml}.
 *
 * @param path the part of the spec that is spoiled
 * @param spec a whole, valid spec
 */
record Structure(String path, JsonObject spec) {
  private static final JsonObject BACKUP =
      Doc.of("{clusterName: demo, destination: {pvc: {claimName: backups}}}");

  static List<Structure> all() throws IOException {
    String text = Files.readString(Path.of("src/test/resources/rejections/structures.yaml"));
    return JsonConverter.read(new KubernetesSerialization().unmarshal(text, Object.class))
        .asMap()
        .objects("examples")
        .map(Structure::read)
        .toList();
  }

  private static Structure read(JsonObject example) {
    JsonObject spec = example.map("spec");
    JsonObject base = spec.has("job") ? BACKUP : Clusters.specDocument(2);
    return new Structure("spec." + example.text("at").orElseThrow(), base.overlaidBy(spec));
  }

  boolean isOfBackup() {
    return spec.has("job");
  }

  /**
   * Returns the errors of the CRD's schema and of the validation rules for a variant of the spec.
   */
  List<ValidationFinding> errors(JsonObject variant) {
    ValidatedResourceKind kind =
        isOfBackup() ? ValidatedResourceKind.BACKUP : ValidatedResourceKind.CLUSTER;
    JsonObject resource = Doc.of("{metadata: {name: demo, namespace: data}}").with("spec", variant);
    List<ValidationFinding> errors =
        new ArrayList<>(SchemaValidator.of(CustomResourceDefinitions.of(kind), resource));
    AdmissionRequest request =
        AdmissionRequest.of(AdmissionOperation.CREATE, kind, Optional.empty(), resource);
    if (errors.isEmpty()
        && SpecValidator.validate(request) instanceof AdmissionResult.Denied denied) {
      errors.addAll(denied.findings());
    }
    return errors;
  }

  /** Returns the objects that carry the Kubernetes structures of a valid variant of the spec. */
  List<JsonObject> objects(JsonObject variant) {
    if (isOfBackup()) {
      BackupJobSettings settings = BackupJobSettings.read(variant.map("job"));
      return List.of(
          JobManifest.of(SampleJobs.job(SampleJobs.S3, settings, SampleJobs.tasks().getFirst())));
    }
    ClusterSpec cluster = ClusterSpec.read(variant);
    ObservedCluster observed = Clusters.bare(Clusters.resource(cluster));
    ClusterResource owner = observed.resource();
    NetworkSettings network = cluster.networking();
    List<Manifest> manifests = new ArrayList<>();
    cluster.racks().forEach(rack -> manifests.add(statefulSet(observed, rack)));
    manifests.add(ServiceManifests.headless(owner));
    manifests.add(NetworkPolicyManifest.of(observed, ObjectKind.NETWORK_POLICY));
    network
        .podService()
        .ifPresent(one -> manifests.add(ServiceManifests.forPod(owner, one, "demo-0-0", 3000)));
    network
        .seedLoadBalancer()
        .ifPresent(one -> manifests.add(ServiceManifests.seed(owner, one, false)));
    return manifests.stream().map(Manifest::body).toList();
  }

  private static Manifest statefulSet(ObservedCluster observed, Rack rack) {
    ClusterResource owner = observed.resource();
    DefaultSecurityContext security = DefaultSecurityContext.of(observed, rack);
    return StatefulSetManifest.of(
        owner,
        rack,
        1,
        JsonObject.EMPTY,
        VolumeInitMarker.of(owner, rack, Optional.empty()),
        security,
        StatefulSetManifest.claimTemplates(owner, rack, Optional.empty(), security.profile()),
        AgentImage.UNKNOWN,
        Optional.empty());
  }

  @Override
  public String toString() {
    return path;
  }
}
