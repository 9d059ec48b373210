package io.acko.adapters.crd.schema;

import io.acko.adapters.crd.CustomResourceDefinitions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Generates the Markdown reference of all CRD fields. */
public final class FieldReferenceWriter {
  private static final String RACK_STORAGE = "spec.rackConfig.racks[].storage.";
  private static final String OVERRIDES = "spec.overrides.";
  private static final String SNAPSHOT = "status.templateSnapshot.spec.";

  private FieldReferenceWriter() {}

  /** Returns the page. */
  public static String text() {
    StringBuilder page = new StringBuilder();
    page.append("# Field reference\n\n")
        .append("Generated from the CRDs. `acko explain FIELD` shows the same information.\n\n")
        .append("`[]` stands for a list item and `{}` for a map value. An asterisk marks")
        .append(" a required field.\n\n")
        .append("## Effects of a change\n\n| Effect | Meaning |\n| --- | --- |\n");
    Arrays.stream(ChangeEffect.values())
        .forEach(
            effect ->
                page.append("| ")
                    .append(effect.label())
                    .append(" | ")
                    .append(effect.description())
                    .append(" |\n"));
    page.append("| by field | depends on the nested field |\n");
    section(page, "AerospikeCluster: spec", CustomResourceDefinitions.CLUSTERS, "spec.");
    page.append(
        "\n`spec.rackConfig.racks[].storage` has the fields of `spec.storage`. "
            + "`spec.overrides` has the fields of a template's spec.\n");
    section(page, "AerospikeCluster: status", CustomResourceDefinitions.CLUSTERS, "status.");
    page.append("\n`status.templateSnapshot.spec` has the fields of a template's spec.\n");
    section(page, "AerospikeClusterTemplate: spec", CustomResourceDefinitions.TEMPLATES, "spec.");
    section(
        page, "AerospikeClusterTemplate: status", CustomResourceDefinitions.TEMPLATES, "status.");
    section(page, "AerospikeBackup: spec", CustomResourceDefinitions.BACKUPS, "spec.");
    section(page, "AerospikeRestore: spec", CustomResourceDefinitions.RESTORES, "spec.");
    section(
        page,
        "AerospikeBackup and AerospikeRestore: status",
        CustomResourceDefinitions.BACKUPS,
        "status.");
    section(page, "AerospikeBackupSchedule: spec", CustomResourceDefinitions.SCHEDULES, "spec.");
    section(
        page, "AerospikeBackupSchedule: status", CustomResourceDefinitions.SCHEDULES, "status.");
    return page.toString();
  }

  private static void section(
      StringBuilder page, String title, CustomResourceDefinitions kind, String below) {
    page.append("\n## ").append(title).append("\n\n");
    page.append("| Field | Type | Values | Effect of a change | Description |\n");
    page.append("| --- | --- | --- | --- | --- |\n");
    SchemaFieldList fields = SchemaFieldList.of(kind);
    fields.all().stream()
        .filter(field -> field.path().startsWith(below) && !isDuplicate(field.path()))
        .map(field -> row(field, fields.effects(field)))
        .forEach(page::append);
  }

  /** Whether the field is documented elsewhere on the page. */
  private static boolean isDuplicate(String path) {
    return path.startsWith(RACK_STORAGE) || path.startsWith(OVERRIDES) || path.startsWith(SNAPSHOT);
  }

  private static String row(CrdField field, Set<ChangeEffect> effects) {
    return List.of(
            "`" + field.path() + "`" + (field.required() ? " *" : ""),
            field.type(),
            values(field),
            effects.size() > 1 ? "by field" : field.effect().label(),
            field.description())
        .stream()
        .map(cell -> cell.replace("|", "\\|"))
        .collect(Collectors.joining(" | ", "| ", " |\n"));
  }

  private static String values(CrdField field) {
    List<String> values = new ArrayList<>();
    if (!field.allowedValues().isEmpty()) {
      values.add(String.join(", ", field.allowedValues()));
    }
    field
        .limits()
        .map(limits -> limits.replaceFirst("matching .*", "fixed format"))
        .ifPresent(values::add);
    field.defaultValue().ifPresent(value -> values.add("default " + value));
    return String.join("; ", values);
  }
}
