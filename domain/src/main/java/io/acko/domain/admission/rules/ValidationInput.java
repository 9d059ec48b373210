package io.acko.domain.admission.rules;

import io.acko.domain.aerospike.config.ConfigValidator;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.FieldPath;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The input of the validation rules: one state of a resource, and the state that it replaces.
 *
 * @param object the whole resource as JSON, without the template's values
 * @param effective the object with the template's values in its unset fields
 * @param cluster the parsed spec of {@code effective}; an empty spec if the resource is not a
 *     cluster
 * @param template the result of looking up the referenced template
 * @param configuration the parsed Aerospike configuration of each rack
 * @param configFindings the findings for these configurations
 * @param cronError why the cron expression of a schedule is invalid
 * @param before the stored state. It is empty for a new resource. It is also empty if this input is
 *     itself the stored state
 * @param unusedRacks the IDs of the racks whose storage has never been used by a server. The user
 *     may still change the storage of these racks
 */
public record ValidationInput(
    ValidatedResourceKind kind,
    JsonObject object,
    JsonObject effective,
    ClusterSpec cluster,
    ObjectNames names,
    ReadResult<JsonObject> template,
    ConfigValidator configuration,
    List<ValidationFinding> configFindings,
    Optional<String> cronError,
    Optional<ValidationInput> before,
    Set<Integer> unusedRacks) {

  /** Returns this input as an update of another state. */
  public ValidationInput asUpdateOf(ValidationInput other, Set<Integer> unused) {
    return new ValidationInput(
        kind,
        object,
        effective,
        cluster,
        names,
        template,
        configuration,
        configFindings,
        cronError,
        Optional.of(other),
        unused);
  }

  /** Returns the spec as the user wrote it. */
  public SpecField written() {
    return new SpecField("spec", object.map("spec"));
  }

  /** Returns the spec with the template's values. */
  public SpecField spec() {
    return new SpecField("spec", effective.map("spec"));
  }

  /** Returns whether the spec refers to a template. */
  public boolean isTemplated() {
    return written().at("templateRef").isMap();
  }

  /**
   * Returns whether the effective spec is complete: it has no template, or the template was found.
   */
  public boolean isComplete() {
    return !isTemplated() || template.found().isPresent();
  }

  /** Returns the number of pods in all racks, if it is known. */
  public Optional<Integer> size() {
    return Optional.of(cluster.size()).filter(size -> size > 0);
  }

  /** Returns the items of {@code rackConfig.racks}. */
  public Stream<SpecField> racks() {
    return spec().at("rackConfig", "racks").items();
  }

  /** Returns the storage sections of the cluster and of each rack that defines storage. */
  public Stream<SpecField> storages() {
    return Stream.concat(
        spec().at("storage").ifPresent(), racks().flatMap(rack -> rack.at("storage").ifPresent()));
  }

  /**
   * Returns the template values that this resource defines: the spec of a template, or the
   * overrides of a cluster.
   */
  public Stream<SpecField> templateContents() {
    return switch (kind) {
      case CLUSTER -> written().at("overrides").ifPresent().filter(SpecField::isMap);
      case TEMPLATE -> Stream.of(written());
      case BACKUP, RESTORE, SCHEDULE -> Stream.empty();
    };
  }

  /**
   * Returns the effective spec of a cluster followed by its overrides, or the spec of a template.
   */
  public Stream<SpecField> specAndOverrides() {
    return kind == ValidatedResourceKind.CLUSTER
        ? Stream.concat(Stream.of(spec()), templateContents())
        : templateContents();
  }

  /** Adds the source of the value to a finding, if the value is inherited from the template. */
  ValidationFinding withValueSource(ValidationFinding finding) {
    FieldPath path = FieldPath.parse(finding.path());
    boolean inherited = path.in(object).isEmpty() && path.in(effective).isPresent();
    return inherited ? finding.withNote("the value comes from " + origin()) : finding;
  }

  private String origin() {
    String name = written().at("templateRef", "name").text().orElse("");
    return written().at("overrides").isMap()
        ? "template " + name + " or spec.overrides"
        : "template " + name;
  }
}
