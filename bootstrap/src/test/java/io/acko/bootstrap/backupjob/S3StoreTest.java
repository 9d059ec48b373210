package io.acko.bootstrap.backupjob;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.acko.adapters.testkit.cluster.RequiredPrograms;
import io.acko.adapters.testkit.controlplane.FreePort;
import io.acko.domain.backup.job.JobResult;
import io.acko.domain.spec.BackupId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class S3StoreTest extends StoreContract {
  private static SeaweedFs store;

  private final String prefix = "shop/" + UUID.randomUUID();
  private final List<HttpServer> endpoints = new ArrayList<>();

  @BeforeAll
  static void startStore(@TempDir Path home) throws Exception {
    RequiredPrograms.need("backups to S3 ARE NOT TESTED", "weed", "rclone", "busybox");
    store = new SeaweedFs(home);
  }

  @AfterAll
  static void stopStore() {
    if (store != null) {
      store.close();
    }
  }

  @BeforeEach
  void chooseDestination() {
    destination = store.destination("backups", prefix);
    runner.secret.putAll(SeaweedFs.ADMIN);
  }

  @AfterEach
  void stopEndpoints() {
    endpoints.forEach(server -> server.stop(0));
  }

  @Override
  String remote(String path) {
    return store.remote(prefix + "/" + path);
  }

  @ParameterizedTest
  @CsvSource({"admin-id,wrong-secret,SignatureDoesNotMatch", "wrong-id,x,InvalidAccessKeyId"})
  void wrongCredentialsArePermanent(String id, String secret, String code) throws Exception {
    runner.secret.putAll(SeaweedFs.keys(id, secret));

    assertThat(failure(run(NEWEST)))
        .startsWith("TRANSIENT StoreAccessDenied")
        .contains(code)
        .isEqualTo(failure(attempt("nightly", 1)));
  }

  @Test
  void explainsALineBreakInTheAccessKey() throws Exception {
    runner.secret.putAll(SeaweedFs.keys("admin-id\n", "admin-secret"));
    runner.variables.put("RCLONE_LOW_LEVEL_RETRIES", "1");

    assertThat(failure(run(NEWEST)))
        .startsWith("TRANSIENT StoreAccessDenied")
        .contains("line break");
  }

  @Test
  void explainsMissingCredentials() throws Exception {
    runner.secret.putAll(SeaweedFs.keys("", ""));
    runner.variables.put("AWS_EC2_METADATA_DISABLED", "true");

    assertThat(failure(run(NEWEST))).contains("StoreCredentialsMissing");
  }

  @Test
  void readOnlyCredentialsRestoreButCannotBackUp() throws Exception {
    BackupId id = backUp("nightly", 1).id();
    runner.secret.putAll(SeaweedFs.READER);

    assertThat(restore(id)).isInstanceOf(JobResult.Restored.class);
    assertThat(failure(attempt("nightly", 2)))
        .startsWith("TRANSIENT StoreAccessDenied: Cannot write");
  }

  @Test
  void missingBucketIsPermanentAndIsNotCreated() throws Exception {
    destination = store.destination("absent", prefix);

    assertThat(failure(attempt("nightly", 1))).startsWith("TRANSIENT BucketNotFound");
    assertThat(failure(run(NEWEST))).startsWith("TRANSIENT BucketNotFound");
  }

  @Test
  void backsUpToTheRootOfABucket() throws Exception {
    destination = store.destination("backups", "");
    assertThat(run(NEWEST)).isEqualTo(new JobResult.NoBackup());

    assertThat(restore(backUp("nightly", 1).id())).isInstanceOf(JobResult.Restored.class);
  }

  @Test
  void unreachableStoreIsTransient() throws Exception {
    destination = SeaweedFs.destination(FreePort.next(), "backups", prefix);
    runner.variables.put("RCLONE_LOW_LEVEL_RETRIES", "1");

    assertThat(failure(run(NEWEST)))
        .startsWith("TRANSIENT StoreUnavailable")
        .contains("connection refused");
  }

  @ParameterizedTest
  @CsvSource({
    "200, <html><body>Welcome</body></html>, TRANSIENT StoreUnavailable",
    "200, '', TRANSIENT StoreUnavailable",
    "503, <Error><Code>SlowDown</Code></Error>, TRANSIENT StoreUnavailable",
    "403, <Error><Code>RequestTimeTooSkewed</Code></Error>, TRANSIENT StoreUnavailable",
    "403, <Error><Code>A</Code><Message>admin-id admin-secret</Message></Error>, TRANSIENT StoreAccessDenied",
    "404, Not Found, TRANSIENT BucketNotFound"
  })
  void brokenEndpointIsNeverAnEmptyStore(int status, String body, String expected)
      throws Exception {
    serve(
        exchange -> {
          boolean head = exchange.getRequestMethod().equals("HEAD");
          exchange.sendResponseHeaders(status, head ? -1 : 0);
          exchange.getResponseBody().write((head ? "" : body).getBytes(UTF_8));
        });

    assertThat(failure(run(NEWEST))).startsWith(expected).doesNotContain("admin-");
  }

  @Test
  void writesToABucketWhoseEtagsAreNotChecksums() throws Exception {
    AtomicInteger size = new AtomicInteger();
    serve(
        exchange -> {
          if (exchange.getRequestMethod().equals("PUT")) {
            size.set(exchange.getRequestBody().readAllBytes().length);
          } else if (exchange.getRequestMethod().equals("HEAD")) {
            exchange.getResponseHeaders().set("Content-Length", size.toString());
          }
          exchange.getResponseHeaders().set("ETag", '"' + "0".repeat(32) + '"');
          exchange.sendResponseHeaders(200, -1);
        });
    runner.before.put("back-up", "printf '#!/bin/sh\\nexit 1' >bin/absctl");

    assertThat(failure(attempt("nightly", 1))).contains("Cannot back up namespace");
  }

  /** Replaces the store with a server whose responses the test chooses. */
  private void serve(HttpHandler handler) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            handler.handle(exchange);
          }
        });
    server.start();
    endpoints.add(server);
    destination = SeaweedFs.destination(server.getAddress().getPort(), "backups", prefix);
    runner.variables.put("RCLONE_LOW_LEVEL_RETRIES", "1");
  }
}
