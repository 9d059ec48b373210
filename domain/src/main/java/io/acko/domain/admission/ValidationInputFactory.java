package io.acko.domain.admission;

import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.admission.rules.ValidationInput;
import io.acko.domain.aerospike.config.ConfigValidator;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.DefaultClusterName;
import io.acko.domain.spec.ClusterDefaults;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.EffectiveSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Creates the validation input for any document, even if the document is malformed. */
final class ValidationInputFactory {
  private static final ReadResult<JsonObject> NO_TEMPLATE = new ReadResult.NotFound<>();

  private ValidationInputFactory() {}

  /** Creates the input for a cluster in an admission request. */
  static ValidationInput ofCluster(
      ObjectNames names,
      JsonObject object,
      ReadResult<JsonObject> template,
      Optional<ValidationInput> before) {
    JsonObject below = template.found().orElse(JsonObject.EMPTY).map("spec");
    JsonObject spec = object.map("spec");
    JsonObject effective = EffectiveSpec.of(spec, below, names);
    ClusterSpec cluster = ClusterSpec.read(effective);
    ConfigValidator configuration = ConfigValidator.of(cluster, names);
    return new ValidationInput(
        ValidatedResourceKind.CLUSTER,
        object,
        object.with("spec", effective),
        cluster,
        names,
        template,
        configuration,
        configuration.findings(),
        Optional.empty(),
        before,
        before.map(ValidationInputFactory::unusedRacks).orElse(Set.of()));
  }

  /**
   * Returns the racks whose storage has never been used by a server. The user may still change the
   * storage of these racks.
   *
   * <p>Admission cannot see PVCs, so it relies on the status. A rack counts as used if it is in the
   * applied spec, or if one of its pods has an IP address. If the status has no phase yet, every
   * rack counts as used.
   *
   * <p>The reconcile repeats the rules with the real PVCs, and may reject a change that admission
   * has allowed. The user must then be able to revert that change. The IP addresses are therefore
   * ignored while the status reports a permanent error.
   */
  private static Set<Integer> unusedRacks(ValidationInput stored) {
    JsonObject status = stored.object().map("status");
    if (!status.has("phase")) {
      return Set.of();
    }
    Set<Integer> unused = new TreeSet<>();
    stored.cluster().racks().forEach(rack -> unused.add(rack.id()));
    status
        .optionalMap("appliedSpec")
        .map(ClusterSpec::read)
        .ifPresent(applied -> applied.racks().forEach(rack -> unused.remove(rack.id())));
    if (status
        .objects("problems")
        .noneMatch(problem -> problem.has("reason", Reason.PERMANENT_ERROR.text()))) {
      status.map("pods").entries().values().stream()
          .map(JsonValue::asMap)
          .filter(pod -> pod.nonEmptyText("podIP").isPresent())
          .forEach(pod -> unused.remove(pod.integer("rack").orElse(0)));
    }
    return unused;
  }

  /**
   * Creates the input for a cluster in a reconcile, which validates the desired state only.
   *
   * @param template the template's values; not found if the spec refers to no template
   */
  static ValidationInput ofCluster(
      ObjectNames names, JsonObject spec, ReadResult<JsonObject> template) {
    ClusterKey key = names.cluster();
    JsonObject metadata =
        JsonObject.build().put("name", key.name()).put("namespace", key.namespace()).build();
    JsonObject object = JsonObject.build().put("metadata", metadata).put("spec", spec).build();
    return ofCluster(
        names,
        object,
        template.map(values -> JsonObject.EMPTY.with("spec", values)),
        Optional.empty());
  }

  /** Creates the input for an effective spec, which already contains the template's values. */
  static ValidationInput ofEffectiveSpec(ObjectNames names, JsonObject spec) {
    return ofCluster(names, spec.without("templateRef").without("overrides"), NO_TEMPLATE);
  }

  /** Creates the input for a template, backup, restore or schedule. */
  static ValidationInput ofOtherKind(
      ValidatedResourceKind kind,
      JsonObject object,
      Optional<String> cronError,
      Optional<ValidationInput> before) {
    ClusterSpec noCluster = ClusterSpec.read(JsonObject.EMPTY);
    return new ValidationInput(
        kind,
        object,
        object,
        noCluster,
        names(object),
        NO_TEMPLATE,
        new ConfigValidator(noCluster, List.of()),
        kind == ValidatedResourceKind.TEMPLATE
            ? TemplateConfigValidator.findings(object.map("spec"))
            : List.of(),
        cronError,
        before,
        Set.of());
  }

  /**
   * Returns the object names with which both the stored and the requested resource are validated.
   */
  static ObjectNames names(AdmissionRequest request) {
    ClusterKey key = names(request.after()).cluster();
    JsonObject before = request.before().orElse(JsonObject.EMPTY);
    return new ObjectNames(
        key, ClusterDefaults.latest(DefaultClusterName.ofUpdate(key, before, request.after())));
  }

  /**
   * Returns the names for an object that may not have its final name yet. The API server appends
   * five characters to {@code generateName}.
   */
  private static ObjectNames names(JsonObject object) {
    JsonObject metadata = object.map("metadata");
    String name =
        metadata
            .text("name")
            .filter(given -> !given.isEmpty())
            .orElseGet(() -> metadata.text("generateName").map(text -> text + "xxxxx").orElse(""));
    return new ObjectNames(new ClusterKey(metadata.text("namespace").orElse(""), name));
  }
}
