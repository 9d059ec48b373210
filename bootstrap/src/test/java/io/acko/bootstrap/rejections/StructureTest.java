package io.acko.bootstrap.rejections;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.domain.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps the examples for {@link GeneratedRejectionsTest} in step with the CRD. */
class StructureTest {
  /**
   * A pod of the operator has no resource claims, and the other fields need a feature gate in
   * Kubernetes 1.34, or a later version.
   */
  private static final Pattern UNUSABLE =
      Pattern.compile(
          "\\.(claims|fileKeyRef|restartPolicyRules|stopSignal|bindMountOptions|defaultUser"
              + "|httpGet\\.protocol|grpc\\.mode|emptyDir\\.mode|items\\.user)\\b");

  /** A structure that occurs in several places, such as a probe, needs an example in only one. */
  @Test
  void everyFieldOfAKubernetesStructureHasAnExample() throws IOException {
    JsonObject spec =
        JsonConverter.fromModel(CustomResourceDefinitions.CLUSTERS.parsed())
            .objects("spec", "versions")
            .findFirst()
            .flatMap(version -> version.at("schema", "openAPIV3Schema", "properties", "spec"))
            .orElseThrow()
            .asMap();
    Set<String> spoiled =
        Structure.all().stream()
            .flatMap(one -> SpoiledSpec.below(one.path(), one.spec()).stream())
            .map(one -> withOwner(one.path()))
            .collect(Collectors.toSet());

    List<String> fields = passedThrough("spec", spec).toList();

    assertThat(fields).contains("spec.podSpec.tolerations.operator");
    assertThat(fields.stream().filter(path -> !UNUSABLE.matcher(path).find()))
        .filteredOn(path -> !spoiled.contains(withOwner(path)))
        .isEmpty();
  }

  /** The CRD keeps the unknown fields of a Kubernetes structure, for later Kubernetes versions. */
  private static Stream<String> passedThrough(String path, JsonObject schema) {
    JsonObject node = schema.optionalMap("items").orElse(schema);
    boolean isPassed = node.isTrue("x-kubernetes-preserve-unknown-fields");
    return node.map("properties").entries().entrySet().stream()
        .flatMap(
            field ->
                Stream.concat(
                    Stream.of(path + "." + field.getKey()).filter(_ -> isPassed),
                    passedThrough(path + "." + field.getKey(), field.getValue().asMap())));
  }

  /** Returns a field's name with the kind of structure that has it, such as {@code Probe.exec}. */
  private static String withOwner(String path) {
    List<String> names = List.of(path.replaceAll("\\[\\d+]", "").split("\\.", -1));
    String owner =
        names
            .get(names.size() - 2)
            .replaceFirst("\\w+Probe|postStart|preStop", "Probe")
            .replace("initContainers", "sidecars");
    return owner + "." + names.getLast();
  }
}
