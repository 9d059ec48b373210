package io.acko.adapters.cli.explain;

import io.acko.adapters.crd.schema.CrdField;
import io.acko.adapters.crd.schema.SchemaFieldList;
import io.acko.adapters.ui.text.TextWriter;
import java.util.List;

/** Prints the description of a CRD field. */
record FieldPrinter(String kind, SchemaFieldList fields, CrdField field) {
  void print(TextWriter writer) {
    writer.title(field.path(), "a field of " + kind);
    writer.text("  ", field.description());
    writer.blank();
    writer.entry("type", field.type() + (field.required() ? ", required" : ""));
    field.defaultValue().ifPresent(value -> writer.entry("default", value));
    if (!field.allowedValues().isEmpty()) {
      writer.entry("one of", String.join(", ", field.allowedValues()));
    }
    field.limits().ifPresent(limits -> writer.entry("limits", limits));
    // The effect of a change, such as a restart, can differ between the nested fields.
    boolean mixed = fields.effects(field).size() > 1;
    writer.entry(
        "on change", mixed ? "depends on the field, see below" : field.effect().description());
    List<CrdField> inside = fields.children(field);
    if (!inside.isEmpty()) {
      writer.blank();
      writer.table("  ", inside.stream().map(this::row).toList());
    }
  }

  private List<String> row(CrdField one) {
    boolean mixed = fields.effects(one).size() > 1;
    return List.of(
        name(one) + (one.required() ? " *" : ""),
        one.type(),
        mixed ? "varies" : one.effect().label());
  }

  private static String name(CrdField field) {
    return field.path().substring(field.path().lastIndexOf('.') + 1);
  }
}
