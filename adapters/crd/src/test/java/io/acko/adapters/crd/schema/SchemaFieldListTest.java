package io.acko.adapters.crd.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.CustomResourceDefinitions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchemaFieldListTest {
  private static final SchemaFieldList CLUSTER =
      SchemaFieldList.of(CustomResourceDefinitions.CLUSTERS);
  private static final SchemaFieldList TEMPLATE =
      SchemaFieldList.of(CustomResourceDefinitions.TEMPLATES);

  @ParameterizedTest
  @CsvSource({
    "spec.size, integer, SIZE",
    "spec.rackConfig.racks.id, integer, RACKS",
    "spec.rackConfig.racks[0].id, integer, RACKS",
    "spec.rackConfig.racks[].id, integer, RACKS",
    ".spec.paused, boolean, LIVE",
    "spec.podSpec.tolerations, list of objects, RESTART",
    "spec.maxUnavailable, int-or-string, LIVE",
    "status.phase, string, STATUS",
    "spec.monitoring.metricLabels, map of strings, RESTART"
  })
  void findsFieldsWithOrWithoutListIndexes(String path, String type, ChangeEffect effect) {
    CrdField field = CLUSTER.find(path).orElseThrow();
    assertThat(field.type()).isEqualTo(type);
    assertThat(field.effect()).isEqualTo(effect);
    assertThat(field.description()).isNotEmpty();
  }

  @Test
  void findsTheEnclosingFreeFormField() {
    assertThat(
            CLUSTER
                .enclosingFreeFormField("spec.aerospikeConfig.service.proto-fd-max")
                .map(CrdField::path))
        .contains("spec.aerospikeConfig");
    assertThat(CLUSTER.enclosingFreeFormField("spec.size")).isEmpty();
  }

  @Test
  void suggestsByLastSegmentOrSimilarPath() {
    assertThat(CLUSTER.similar("paused")).containsExactly("spec.paused");
    assertThat(CLUSTER.similar("spec.pausd")).startsWith("spec.paused");
    assertThat(CLUSTER.similar("nothing.like.this")).isEmpty();
  }

  @Test
  void listsDirectChildren() {
    CrdField racks = CLUSTER.find("spec.rackConfig.racks").orElseThrow();
    assertThat(CLUSTER.children(racks))
        .extracting(CrdField::path)
        .contains("spec.rackConfig.racks[].id")
        .doesNotContain("spec.rackConfig.racks[].podSpec.affinity");
  }

  @Test
  void everyDeclaredEffectRefersToAnExistingField() {
    Set<String> known =
        CustomResourceDefinitions.all().stream()
            .flatMap(
                kind ->
                    SchemaFieldList.of(kind).all().stream()
                        .map(
                            field ->
                                kind.name().toLowerCase(Locale.ROOT).replaceFirst("s$", ".")
                                    + field.plainPath()))
            .collect(Collectors.toSet());
    assertThat(known).containsAll(FieldEffects.rows());
  }

  /** Run with {@code -Dpages.write=true} to regenerate the pages. */
  @Test
  void fieldReferenceIsUpToDate() throws IOException {
    for (Map.Entry<String, String> page : FieldReferenceWriter.pages().entrySet()) {
      Path file = Path.of("../../bootstrap/docs/reference", page.getKey());
      if (Boolean.getBoolean("pages.write")) {
        Files.writeString(file, page.getValue());
      }
      assertThat(Files.readString(file))
          .as("%s is out of date; regenerate it with -Dpages.write=true", page.getKey())
          .isEqualTo(page.getValue());
    }
  }
}
