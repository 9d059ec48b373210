package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.controlplane.UsedVerbs;
import io.acko.bootstrap.Wiring;
import io.acko.bootstrap.manifest.RbacPermissions;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Compares the RBAC rules with the requests recorded by all earlier tests. The result is meaningful
 * only if none of them was skipped.
 */
@EnabledIfSystemProperty(named = "control-plane.required", matches = "true")
@Tag("full")
@Tag("control-plane")
class GrantedVerbsIT {
  /** Never requested directly. The API server requires it for setting owner references. */
  private static final Set<String> IMPLICIT = Set.of("update acko.io/aerospikeclusters/finalizers");

  @Test
  void everyGrantedVerbIsUsed() throws IOException {
    Set<String> granted = granted();

    assertThat(granted).hasSizeGreaterThan(40);
    granted.removeAll(asked());
    assertThat(granted).isSubsetOf(IMPLICIT);
  }

  /** Also catches requests whose denial the operator tolerates silently. */
  @Test
  void everyUsedVerbIsGranted() throws IOException {
    assertThat(asked()).isSubsetOf(granted());
  }

  private static Set<String> granted() {
    KubernetesSerialization yaml = new KubernetesSerialization();
    return RbacPermissions.of(
        Arrays.stream(Wiring.run("rbac").split("(?m)^---$"))
            .<HasMetadata>map(yaml::unmarshal)
            .toList());
  }

  private static Set<String> asked() throws IOException {
    Set<String> asked = new TreeSet<>();
    try (Stream<Path> files = Files.list(UsedVerbs.FOLDER)) {
      for (Path file : files.toList()) {
        asked.addAll(Files.readAllLines(file));
      }
    }
    return asked;
  }
}
