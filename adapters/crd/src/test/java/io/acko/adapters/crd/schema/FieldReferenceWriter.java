package io.acko.adapters.crd.schema;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Generates the API reference in Markdown: an overview, and one page for each CRD. */
final class FieldReferenceWriter {
  private static final String TEMPLATE_SPEC =
      "[a template's spec](aerospikeclustertemplate.md#spec)";

  /** The fields whose children are documented elsewhere, with a link to that place. */
  private static final Map<String, String> SAME_FIELDS =
      Map.of(
          "spec.rackConfig.racks[].storage", "[`spec.storage`](#specstorage)",
          "spec.overrides", TEMPLATE_SPEC,
          "status.templateSnapshot.spec", TEMPLATE_SPEC);

  private FieldReferenceWriter() {}

  /** Returns the pages by their path in the reference directory. */
  static Map<String, String> pages() {
    Map<String, String> pages = new TreeMap<>(Map.of("fields.md", overview()));
    for (CustomResourceDefinitions kind : CustomResourceDefinitions.all()) {
      CustomResourceDefinitionSpec crd = kind.parsed().getSpec();
      pages.put(path(crd), page(crd, SchemaFieldList.of(kind)));
    }
    return pages;
  }

  private static String path(CustomResourceDefinitionSpec crd) {
    return "api/" + crd.getNames().getSingular() + ".md";
  }

  private static String overview() {
    StringBuilder page =
        new StringBuilder(
            """
            # API reference

            Generated from the CRDs. `acko explain FIELD` shows the same information.

            """);
    page.append(header(List.of("Kind", "API version", "Short names", "Scope")));
    for (CustomResourceDefinitions kind : CustomResourceDefinitions.all()) {
      CustomResourceDefinitionSpec crd = kind.parsed().getSpec();
      page.append(
          row(
              List.of(
                  "[" + crd.getNames().getKind() + "](" + path(crd) + ")",
                  "`" + crd.getGroup() + "/" + crd.getVersions().getFirst().getName() + "`",
                  "`" + String.join("`, `", crd.getNames().getShortNames()) + "`",
                  crd.getScope())));
    }
    page.append("\n## Effects of a change\n\n").append(header(List.of("Effect", "Meaning")));
    for (ChangeEffect effect : ChangeEffect.values()) {
      page.append(row(List.of(effect.label(), effect.description())));
    }
    return page.append(row(List.of("by field", "depends on the nested field"))).toString();
  }

  private static String page(CustomResourceDefinitionSpec crd, SchemaFieldList fields) {
    StringBuilder page =
        new StringBuilder(
            """
            # %s

            Generated from the CRD. `[]` stands for a list item and `{}` for a map value.
            The overview explains the [effects of a change](../fields.md#effects-of-a-change).
            """
                .formatted(crd.getNames().getKind()));
    for (String part : List.of("spec", "status")) {
      List<CrdField> top = fields.children(fields.find(part).orElseThrow());
      page.append("\n## ").append(part).append("\n\n").append(table(top, fields, true));
      for (CrdField parent : top) {
        List<CrdField> nested = nested(parent, fields);
        if (!nested.isEmpty()) {
          page.append("\n### ").append(parent.path()).append("\n\n");
          page.append(table(nested, fields, false));
        }
      }
    }
    return page.toString();
  }

  /** Returns the fields at any depth below a field, except those documented elsewhere. */
  private static List<CrdField> nested(CrdField parent, SchemaFieldList fields) {
    List<CrdField> nested = new ArrayList<>();
    if (!SAME_FIELDS.containsKey(parent.path())) {
      for (CrdField child : fields.children(parent)) {
        nested.add(child);
        nested.addAll(nested(child, fields));
      }
    }
    return nested;
  }

  /** In the table of top-level fields, a field with a section of its own links to that section. */
  private static String table(List<CrdField> rows, SchemaFieldList fields, boolean topLevel) {
    // Every status field has the same effect.
    int columns = rows.getFirst().effect() == ChangeEffect.STATUS ? 3 : 4;
    StringBuilder table =
        new StringBuilder(
            header(List.of("Field", "Type", "Description", "Effect").subList(0, columns)));
    for (CrdField field : rows) {
      String name = "`" + field.path() + "`";
      if (topLevel && !nested(field, fields).isEmpty()) {
        name = "[" + name + "](#" + field.path().replace(".", "").toLowerCase(Locale.ROOT) + ")";
      }
      String type = field.type() + (field.required() ? ", required" : "");
      String effect = fields.effects(field).size() > 1 ? "by field" : field.effect().label();
      table.append(row(List.of(name, type, description(field), effect).subList(0, columns)));
    }
    return table.toString();
  }

  private static String description(CrdField field) {
    // Markdown would take <name> for an HTML tag.
    List<String> sentences = new ArrayList<>(List.of(field.description().replace("<", "&lt;")));
    Optional.ofNullable(SAME_FIELDS.get(field.path()))
        .ifPresent(place -> sentences.add("Has the fields of " + place + "."));
    if (!field.allowedValues().isEmpty()) {
      sentences.add("Values: `" + String.join("`, `", field.allowedValues()) + "`.");
    }
    field
        .limits()
        .map(limits -> limits.replaceFirst("matching .*", "fixed format"))
        .ifPresent(limits -> sentences.add("Limits: " + limits + "."));
    field.defaultValue().ifPresent(value -> sentences.add("Default: `" + value + "`."));
    return String.join(" ", sentences);
  }

  private static String header(List<String> titles) {
    return row(titles) + "| --- ".repeat(titles.size()) + "|\n";
  }

  private static String row(List<String> cells) {
    return cells.stream()
        .map(cell -> cell.replace("|", "\\|"))
        .collect(Collectors.joining(" | ", "| ", " |\n"));
  }
}
