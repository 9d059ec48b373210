package io.acko.adapters.crd;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SchemaTest {

  @ParameterizedTest
  @EnumSource
  void everyFieldHasADescription(CustomResourceDefinitions definition) {
    assertThat(undescribed("spec", root(definition).getProperties().get("spec"))).isEmpty();
    assertThat(undescribed("status", root(definition).getProperties().get("status"))).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void crdIsSmallerThanOneMegabyte(CustomResourceDefinitions definition) {
    assertThat(definition.text().length()).isLessThan(1_000_000);
  }

  private static JSONSchemaProps root(CustomResourceDefinitions definition) {
    return definition.parsed().getSpec().getVersions().getFirst().getSchema().getOpenAPIV3Schema();
  }

  private static List<String> undescribed(String path, JSONSchemaProps schema) {
    if (Boolean.TRUE.equals(schema.getXKubernetesPreserveUnknownFields())) {
      return List.of();
    }
    List<String> found = new ArrayList<>();
    if (schema.getProperties() != null) {
      schema
          .getProperties()
          .forEach(
              (name, property) -> {
                String here = path + "." + name;
                if (property.getDescription() == null || property.getDescription().isBlank()) {
                  found.add(here);
                }
                found.addAll(undescribed(here, property));
              });
    }
    if (schema.getItems() != null) {
      found.addAll(undescribed(path + "[]", schema.getItems().getSchema()));
    }
    return found;
  }
}
