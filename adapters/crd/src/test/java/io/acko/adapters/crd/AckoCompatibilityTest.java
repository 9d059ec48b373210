package io.acko.adapters.crd;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.admission.SpecLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Checks that resources written for ACKO, or by it, are valid under our CRDs. */
class AckoCompatibilityTest {
  private static final Path ACKO_FIELDS = Path.of("src/test/resources/acko-crd-fields.txt");

  /** Constraints that only our CRD has. */
  private static final Map<String, Map<String, String>> ADDED_CONSTRAINTS =
      Map.of(
          "cluster.status", Map.of("default", "{\"observedGeneration\":0}"),
          "cluster.spec.size", Map.of("default", "0"),
          "cluster.spec.rackConfig.racks", Map.of("maxItems", "64"),
          "cluster.spec.rackConfig.racks[].rackLabel", Map.of("maxLength", "63"));

  private final SortedMap<String, SortedMap<String, String>> acko = ackoFields();
  private final SortedMap<String, SortedMap<String, String>> ours = new TreeMap<>();

  AckoCompatibilityTest() throws IOException {
    SchemaFields.of(CustomResourceDefinitions.CLUSTERS)
        .forEach((path, field) -> ours.put("cluster." + path, field));
    SchemaFields.of(CustomResourceDefinitions.TEMPLATES)
        .forEach((path, field) -> ours.put("template." + path, field));
  }

  @Test
  void everyAckoFieldHasTheSameTypeDefaultAndConstraints() {
    assertThat(acko).hasSizeGreaterThan(500);
    acko.forEach(
        (path, field) -> {
          Map<String, String> expected = new TreeMap<>(field);
          expected.putAll(ADDED_CONSTRAINTS.getOrDefault(path, Map.of()));
          if (path.equals("cluster.spec.rackConfig.racks")) {
            // A cluster without racks can set maxIgnorablePods.
            expected.remove("required");
          }
          Map<String, String> actual = new TreeMap<>(ours.getOrDefault(path, new TreeMap<>()));
          // The general limits on the size of a spec.
          if (!expected.containsKey("maxItems")) {
            actual.remove(
                "maxItems", "" + SpecLimits.maxItems(path.substring(path.lastIndexOf('.') + 1)));
          }
          actual.remove("maxLength", "" + SpecLimits.MAX_LENGTH);
          if (expected.containsKey("enum")) {
            // Our enums may have additional values.
            assertThat(String.valueOf(actual.remove("enum")).split(","))
                .as(path)
                .contains(expected.remove("enum").split(","));
          }
          assertThat(actual).as(path).isEqualTo(expected);
        });
  }

  @Test
  void fieldsAddedToAckoObjectsAreOptional() {
    assertThat(
            ours.entrySet().stream()
                .filter(field -> field.getValue().containsKey("required"))
                .map(Map.Entry::getKey)
                .filter(path -> !acko.containsKey(path) && acko.containsKey(parent(path))))
        .isEmpty();
  }

  private static SortedMap<String, SortedMap<String, String>> ackoFields() throws IOException {
    SortedMap<String, SortedMap<String, String>> fields = new TreeMap<>();
    List<String> prefixes = new ArrayList<>();
    for (String line : Files.readAllLines(ACKO_FIELDS)) {
      String[] words = line.strip().split(" ", -1);
      if (line.isBlank()) {
        prefixes.clear();
      } else if (line.startsWith("in ")) {
        prefixes.add(words[1]);
      } else if (!line.startsWith("#")) {
        SortedMap<String, String> field = new TreeMap<>(Map.of("type", words[1]));
        for (int i = 2; i < words.length; i++) {
          String[] constraint = words[i].split("=", 2);
          field.put(constraint[0], constraint.length == 2 ? constraint[1] : "yes");
        }
        prefixes.forEach(prefix -> fields.put(prefix + "." + words[0], field));
      }
    }
    for (String listed : List.copyOf(fields.keySet())) {
      for (String path = listed; parent(path).contains("."); path = parent(path)) {
        String type = path.endsWith("[]") ? "array" : "object";
        fields.putIfAbsent(parent(path), new TreeMap<>(Map.of("type", type)));
      }
    }
    return fields;
  }

  private static String parent(String path) {
    return path.replaceFirst("(\\[]|\\{}|\\.\\w+)$", "");
  }
}
