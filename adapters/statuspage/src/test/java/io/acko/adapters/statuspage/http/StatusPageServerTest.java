package io.acko.adapters.statuspage.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StatusPageServerTest {
  private final AtomicInteger made = new AtomicInteger();
  private final StatusPageServer server =
      new StatusPageServer(
          0, new PageSource(() -> "<p>page " + made.incrementAndGet() + "</p>", "p{}", ""));

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void isOffUnlessAPortIsGiven() {
    server.start();

    assertThat(server.isListening()).isFalse();
    assertThat(made).hasValue(0);
  }

  @Test
  void rendersOnEachRequest() throws IOException {
    int port = server.listen(0);
    assertThat(made).hasValue(0);

    assertThat(request(port, "GET", "/", "localhost:" + port)).endsWith("<p>page 1</p>");
    assertThat(request(port, "GET", "/", "127.0.0.1:1234")).endsWith("<p>page 2</p>");
    assertThat(request(port, "GET", "/", "[::1]:" + port)).endsWith("<p>page 3</p>");
  }

  @Test
  void sendsRestrictiveSecurityHeaders() throws IOException {
    int port = server.listen(0);

    // The SHA-256 hashes of "p{}" and of the empty string.
    assertThat(request(port, "GET", "/", "localhost"))
        .contains(
            "Content-security-policy: default-src 'none';"
                + " style-src 'sha256-gG2yISYereRMiG2lMXrbiUgi0Ubw9p7QCeWcroOvy9Y='; script-src"
                + " 'sha256-47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU='; connect-src 'self';"
                + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'")
        .contains("X-frame-options: DENY", "X-content-type-options: nosniff")
        .contains("Cache-control: no-store", "Referrer-policy: no-referrer")
        .contains("Cross-origin-resource-policy: same-origin");
  }

  /** Prevents DNS rebinding. */
  @ParameterizedTest
  @ValueSource(
      strings = {"example.org", "example.org:8090", "localhost.example.org", "10.0.0.7", ""})
  void rejectsNonLocalHostHeader(String host) throws IOException {
    int port = server.listen(0);

    assertThat(request(port, "GET", "/", host)).startsWith("HTTP/1.1 421").doesNotContain("<p>");
    assertThat(made).hasValue(0);
  }

  @Test
  void allowsOnlyReadMethods() throws IOException {
    int port = server.listen(0);

    assertThat(request(port, "POST", "/", "localhost")).startsWith("HTTP/1.1 405");
    assertThat(request(port, "GET", "/other", "localhost")).startsWith("HTTP/1.1 404");
    assertThat(request(port, "HEAD", "/", "localhost"))
        .startsWith("HTTP/1.1 200")
        .endsWith("\r\n\r\n");
  }

  /** A wildcard listener would also accept connections on this second address. */
  @Test
  void listensOnLoopbackOnly() throws IOException {
    int port = server.listen(0);

    try (Socket other = new Socket()) {
      assertThat(
              catchThrowable(() -> other.connect(new InetSocketAddress("127.0.0.2", port), 2000)))
          .isInstanceOf(IOException.class);
    }
  }

  /** Uses a raw socket, because HTTP clients do not allow overriding the Host header. */
  private static String request(int port, String method, String path, String host)
      throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      String asked =
          method + " " + path + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(asked.getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
