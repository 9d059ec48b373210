package io.acko.bootstrap.backupjob;

import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.controlplane.ChildProcess;
import io.acko.adapters.testkit.controlplane.FreePort;
import io.acko.domain.spec.BackupDestination;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An S3-compatible server with the bucket {@code backups}. */
final class SeaweedFs implements AutoCloseable {
  static final Map<String, String> ADMIN = keys("admin-id", "admin-secret");
  static final Map<String, String> READER = keys("reader-id", "reader-secret");

  private static final String IDENTITIES =
      """
      {"identities": [
        {"name": "admin", "actions": ["Admin", "Read", "List", "Write"],
         "credentials": [{"accessKey": "admin-id", "secretKey": "admin-secret"}]},
        {"name": "reader", "actions": ["Read", "List"],
         "credentials": [{"accessKey": "reader-id", "secretKey": "reader-secret"}]}]}
      """;

  private final int port = FreePort.next();
  private final ChildProcess process;

  SeaweedFs(Path home) throws IOException, InterruptedException {
    Files.writeString(home.resolve("s3.json"), IDENTITIES);
    List<String> flags =
        new ArrayList<>(
            List.of(
                "server",
                "-dir=.",
                "-ip=127.0.0.1",
                "-master.peers=none",
                "-master.telemetry=false",
                "-master.volumeSizeLimitMB=64",
                "-volume.max=32",
                "-volume.minFreeSpace=0",
                "-s3",
                "-s3.config=s3.json",
                "-s3.port.iceberg=0",
                "-s3.port=" + port,
                "-s3.port.grpc=" + FreePort.next()));
    for (String part : List.of("master", "volume", "filer")) {
      flags.add("-" + part + ".port=" + FreePort.next());
      flags.add("-" + part + ".port.grpc=" + FreePort.next());
    }
    process = ChildProcess.start(Path.of("weed"), flags, home);
    JobRunner host = new JobRunner(home.resolve("client"));
    await()
        .atMost(Duration.ofMinutes(2))
        .failFast(() -> process.check(home))
        .untilAsserted(
            () ->
                host.shell(
                    "rclone copyto --retries 1 --low-level-retries 1 ../s3.json "
                        + remote("ready")));
  }

  static Map<String, String> keys(String id, String secret) {
    return Map.of("AWS_ACCESS_KEY_ID", id, "AWS_SECRET_ACCESS_KEY", secret);
  }

  static BackupDestination destination(int port, String bucket, String prefix) {
    return new BackupDestination.S3(
        bucket,
        prefix,
        Optional.of("http://127.0.0.1:" + port),
        Optional.empty(),
        Optional.of("keys"),
        Optional.empty());
  }

  BackupDestination destination(String bucket, String prefix) {
    return destination(port, bucket, prefix);
  }

  /** Returns a path in the bucket as a shell word for rclone. */
  String remote(String path) {
    return ("':s3,provider=Other,access_key_id=admin-id,secret_access_key=admin-secret,"
            + "endpoint=\"http://127.0.0.1:%d\":backups/%s'")
        .formatted(port, path);
  }

  @Override
  public void close() {
    process.kill();
  }
}
