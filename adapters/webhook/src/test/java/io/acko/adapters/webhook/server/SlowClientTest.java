package io.acko.adapters.webhook.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The time limit for a request applies to a whole JVM. This test therefore starts its own, because
 * a short limit would also cut off the requests of other tests on a busy machine.
 */
@Tag("full")
class SlowClientTest {

  private static final String HEAD =
      "POST "
          + WebhookFixture.CLUSTERS
          + " HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\n";

  static final List<String> INCOMPLETE_REQUESTS =
      List.of(
          HEAD + "X-Slow: ",
          HEAD + "Content-Length: 100000\r\n\r\n{",
          HEAD + "Transfer-Encoding: chunked\r\n\r\n1\r\n \r\n");

  @Test
  void closesConnectionWhoseRequestStaysIncomplete(@TempDir Path directory) throws Exception {
    Path output = directory.resolve("output");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-D" + WebhookFixture.REQUEST_SECONDS + "=1",
                "-cp",
                System.getProperty("java.class.path"),
                SlowClientTest.class.getName())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();

    assertThat(process.waitFor()).as(Files.readString(output)).isZero();
  }

  /** Fails unless the server closes each connection before the client's timeout. */
  public static void main(String[] args) throws SocketTimeoutException {
    try (WebhookFixture rig = new WebhookFixture()) {
      for (String beginning : INCOMPLETE_REQUESTS) {
        try (SSLSocket slow = rig.connect()) {
          slow.getOutputStream().write(beginning.getBytes(StandardCharsets.US_ASCII));
          assertThat(slow.getInputStream().transferTo(OutputStream.nullOutputStream())).isZero();
        } catch (SocketTimeoutException stillOpen) {
          throw stillOpen;
        } catch (IOException _) {
          // The server has reset the connection.
        }
      }
    }
  }
}
