package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.controlplane.AuditEntry;
import io.acko.adapters.testkit.controlplane.AuditLog;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.bootstrap.CliRunner;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the support bundle of a running cluster. */
@WithControlPlane
class SupportBundleEndToEndTest {
  private static final String NAME = "memory-3";

  @Test
  void describesClusterWithoutSecretReadsOrWrites(
      ControlPlane controlPlane, @TempDir Path directory) throws IOException {
    Path file = directory.resolve("report.zip");
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      rig.apply(Path.of("samples/memory-3.yaml"));
      rig.awaitPhase(NAME, "Completed");
      Path person = controlPlane.kubeconfigFor("helped", "system:masters");
      AuditLog.Mark mark = controlPlane.auditLog().mark();

      CliRunner.Result result =
          new CliRunner()
              .at(Instant::now)
              .run(
                  "support-bundle",
                  NAME,
                  "-n",
                  rig.namespace.name(),
                  "--to",
                  file.toString(),
                  "--kubeconfig",
                  person.toString());

      assertThat(result.err()).isEmpty();
      assertThat(result.code()).isZero();
      assertThat(part(file, "status.txt")).contains(NAME + "  Healthy  3/3");
      assertThat(part(file, "servers.json")).contains("memory-3-0-0", "memory-3-0-2");
      assertThat(part(file, "plan.txt")).contains("3 of 3 Aerospike nodes responded");
      assertThat(part(file, "resource.json")).contains("\"operatorVersion\"");
      List<AuditEntry> requests =
          controlPlane.auditLog().entriesAfter(mark).stream()
              .filter(entry -> entry.user().equals("helped"))
              .toList();
      assertThat(requests)
          .isNotEmpty()
          .noneMatch(AuditEntry::isWrite)
          .noneMatch(entry -> entry.resource().equals("secrets"));
    }
  }

  private static String part(Path file, String name) throws IOException {
    try (ZipFile zip = new ZipFile(file.toFile());
        InputStream text = zip.getInputStream(zip.getEntry(NAME + "/" + name))) {
      return new String(text.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
