package io.acko.adapters.crd.schema;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.domain.aerospike.parameter.NameSuggestions;
import io.acko.domain.json.JsonPrinter;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** All fields of one CRD, parents before their children. */
public final class SchemaFieldList {
  private final String kind;
  private final List<CrdField> all = new ArrayList<>();

  private SchemaFieldList(String kind) {
    this.kind = kind;
  }

  /** Returns the fields of a CRD. */
  public static SchemaFieldList of(CustomResourceDefinitions definition) {
    SchemaFieldList fields =
        new SchemaFieldList(
            switch (definition) {
              case CLUSTERS -> "cluster";
              case TEMPLATES -> "template";
              case BACKUPS -> "backup";
              case RESTORES -> "restore";
              case SCHEDULES -> "schedule";
            });
    fields.addProperties("", Schema.of(definition));
    return fields;
  }

  public List<CrdField> all() {
    return List.copyOf(all);
  }

  /**
   * Finds a field by its path. List indexes such as {@code [0]} are ignored, and so are the markers
   * {@code []} for list items and {@code {}} for map values.
   */
  public Optional<CrdField> find(String input) {
    String path = plain(input);
    return all.stream().filter(field -> field.plainPath().equals(path)).findFirst();
  }

  /** Finds the free-form field that contains this path. */
  public Optional<CrdField> enclosingFreeFormField(String input) {
    String path = plain(input);
    return all.stream()
        .filter(CrdField::freeForm)
        .filter(field -> path.startsWith(field.plainPath() + "."))
        .findFirst();
  }

  /** Returns the direct children of a field. */
  public List<CrdField> children(CrdField outer) {
    String prefix = outer.path();
    return all.stream()
        .filter(field -> field.path().startsWith(prefix) && !field.path().equals(prefix))
        .filter(
            field -> field.path().substring(prefix.length()).matches("(\\[]|\\{})*\\.[^.\\[{]+"))
        .toList();
  }

  /** Returns the change effects of a field and all its descendants. */
  public Set<ChangeEffect> effects(CrdField outer) {
    EnumSet<ChangeEffect> effects = EnumSet.of(outer.effect());
    all.stream()
        .filter(field -> field.path().startsWith(outer.path()))
        // The prefix must end at the end of a name: spec.image must not match spec.imageTag.
        .filter(field -> "[{.".indexOf((field.path() + ".").charAt(outer.path().length())) >= 0)
        .forEach(field -> effects.add(field.effect()));
    return effects;
  }

  /** Suggests paths with the same last segment or, if there are none, with a similar spelling. */
  public List<String> similar(String input) {
    String path = plain(input);
    List<String> known = all.stream().map(CrdField::plainPath).distinct().toList();
    String last = path.substring(path.lastIndexOf('.') + 1);
    List<String> sameEnd = known.stream().filter(one -> ("." + one).endsWith("." + last)).toList();
    return sameEnd.isEmpty() ? NameSuggestions.nearest(path, known) : sameEnd;
  }

  private static String plain(String input) {
    return input.replaceAll("\\[[0-9*]*]", "").replace("{}", "").replaceFirst("^\\.", "");
  }

  private void addProperties(String path, Schema schema) {
    for (String name : schema.properties().entries().keySet()) {
      Schema inner = schema.property(name).orElseThrow();
      String here = path.isEmpty() ? name : path + "." + name;
      all.add(field(here, inner, schema.required().contains(name)));
      addChildren(here, inner);
    }
  }

  private void addChildren(String path, Schema schema) {
    if (schema.isFreeForm() && path.contains(".")) {
      return; // Free-form, or an embedded Kubernetes type.
    }
    addProperties(path, schema);
    schema.items().ifPresent(item -> addChildren(path + "[]", item));
    schema.values().ifPresent(value -> addChildren(path + "{}", value));
  }

  private CrdField field(String path, Schema schema, boolean required) {
    return new CrdField(
        path,
        type(schema),
        schema.defaultValue().map(JsonPrinter::display),
        schema.allowedValues(),
        ConstraintDescription.of(schema),
        required,
        schema.isFreeForm(),
        schema.text("description").orElse(""),
        FieldEffects.of(kind, path));
  }

  private static String type(Schema schema) {
    Optional<String> inner =
        schema.items().map(SchemaFieldList::type).map(type -> "list of " + plural(type));
    return inner
        .or(() -> schema.values().map(SchemaFieldList::type).map(type -> "map of " + plural(type)))
        .orElseGet(schema::type);
  }

  private static String plural(String type) {
    return type.startsWith("list") || type.startsWith("map") ? type : type + "s";
  }
}
