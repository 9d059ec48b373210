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

/** Who gets the page for people, and what a browser may do with it. */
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
  void isMadeOnlyWhenSomebodyLooks() throws IOException {
    int port = server.listen(0);
    assertThat(made).hasValue(0);

    assertThat(ask(port, "GET", "/", "localhost:" + port)).endsWith("<p>page 1</p>");
    assertThat(ask(port, "GET", "/", "127.0.0.1:1234")).endsWith("<p>page 2</p>");
    assertThat(ask(port, "GET", "/", "[::1]:" + port)).endsWith("<p>page 3</p>");
  }

  @Test
  void letsABrowserDoNothingButShowIt() throws IOException {
    int port = server.listen(0);

    // The digests of "p{}" and of nothing, by sha256sum and base64.
    assertThat(ask(port, "GET", "/", "localhost"))
        .contains(
            "Content-security-policy: default-src 'none';"
                + " style-src 'sha256-gG2yISYereRMiG2lMXrbiUgi0Ubw9p7QCeWcroOvy9Y='; script-src"
                + " 'sha256-47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU='; connect-src 'self';"
                + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'")
        .contains("X-frame-options: DENY", "X-content-type-options: nosniff")
        .contains("Cache-control: no-store", "Referrer-policy: no-referrer")
        .contains("Cross-origin-resource-policy: same-origin");
  }

  /** A site can lead a name of its own to a visitor's machine, and would then read the answer. */
  @ParameterizedTest
  @ValueSource(
      strings = {"example.org", "example.org:8090", "localhost.example.org", "10.0.0.7", ""})
  void isNotGivenToWhoAsksForAnotherMachine(String host) throws IOException {
    int port = server.listen(0);

    assertThat(ask(port, "GET", "/", host)).startsWith("HTTP/1.1 421").doesNotContain("<p>");
    assertThat(made).hasValue(0);
  }

  @Test
  void canOnlyBeRead() throws IOException {
    int port = server.listen(0);

    assertThat(ask(port, "POST", "/", "localhost")).startsWith("HTTP/1.1 405");
    assertThat(ask(port, "GET", "/other", "localhost")).startsWith("HTTP/1.1 404");
    assertThat(ask(port, "HEAD", "/", "localhost")).startsWith("HTTP/1.1 200").endsWith("\r\n\r\n");
  }

  /** A port that is open to others is open at every address, also at this one. */
  @Test
  void listensAtOneLocalAddressAlone() throws IOException {
    int port = server.listen(0);

    try (Socket other = new Socket()) {
      assertThat(
              catchThrowable(() -> other.connect(new InetSocketAddress("127.0.0.2", port), 2000)))
          .isInstanceOf(IOException.class);
    }
  }

  /** By hand, since clients do not let anybody choose the host that they name. */
  private static String ask(int port, String method, String path, String host) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      String asked =
          method + " " + path + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(asked.getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
