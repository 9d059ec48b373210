package io.acko.adapters.simulation.scenario.driver;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.schema.ChangeEffect;
import io.acko.adapters.crd.schema.CrdField;
import io.acko.adapters.crd.schema.SchemaFieldList;
import java.util.List;
import java.util.stream.Stream;

/** A spec field that has no child fields in the CRD schema. */
public record SpecLeafField(CustomResourceDefinitions kind, CrdField field) {

  /** Returns the leaf fields of clusters and templates, in schema order. */
  public static List<SpecLeafField> all() {
    return Stream.of(CustomResourceDefinitions.CLUSTERS, CustomResourceDefinitions.TEMPLATES)
        .flatMap(kind -> of(kind).stream())
        .toList();
  }

  private static List<SpecLeafField> of(CustomResourceDefinitions kind) {
    SchemaFieldList fields = SchemaFieldList.of(kind);
    return fields.all().stream()
        .filter(field -> field.path().startsWith("spec."))
        .filter(field -> fields.children(field).isEmpty())
        .map(field -> new SpecLeafField(kind, field))
        .toList();
  }

  /** Returns the path, with {@code []} for list items. */
  public String path() {
    return field.path();
  }

  /** Returns whether the field is immutable once a StatefulSet or PVC has been created with it. */
  public boolean isImmutable() {
    return field.effect() == ChangeEffect.NEW_PVC || field.effect() == ChangeEffect.IMMUTABLE;
  }

  /** Returns the path prefixed with the kind. */
  public String name() {
    return (kind == CustomResourceDefinitions.TEMPLATES ? "template." : "cluster.") + path();
  }
}
