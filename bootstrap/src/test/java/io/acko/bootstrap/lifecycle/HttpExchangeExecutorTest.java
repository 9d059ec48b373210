package io.acko.bootstrap.lifecycle;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.acko.adapters.webhook.server.ServerLimits;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class HttpExchangeExecutorTest {
  @Test
  void slowClientsLoseTheirConnectionsAndDoNotStarveAProbe() throws Exception {
    ServerLimits.apply();
    HttpServer server =
        HttpServer.create(
            new InetSocketAddress("127.0.0.1", 0),
            1024,
            "/",
            exchange -> {
              try (exchange) {
                exchange.sendResponseHeaders(200, -1);
              }
            });
    server.setExecutor(new HttpExchangeExecutor());
    server.start();
    List<Socket> clients = new ArrayList<>();
    try {
      for (int i = 0; i < 300; i++) {
        clients.add(send(server, "GET /"));
      }
      clients.add(send(server, "GET / HTTP/1.0\r\n\r\n"));

      assertThat(clients.getLast().getInputStream().readAllBytes()).asString().contains("200 OK");
      await()
          .atMost(Duration.ofSeconds(8))
          .until(() -> clients.stream().limit(300).anyMatch(HttpExchangeExecutorTest::isClosed));
    } finally {
      for (Socket client : clients) {
        client.close();
      }
      server.stop(0);
    }
  }

  private static boolean isClosed(Socket client) {
    try {
      client.setSoTimeout(1);
      return client.getInputStream().read() < 0;
    } catch (IOException e) {
      return !(e instanceof SocketTimeoutException);
    }
  }

  private static Socket send(HttpServer server, String text) throws IOException {
    Socket client = new Socket("127.0.0.1", server.getAddress().getPort());
    client.getOutputStream().write(text.getBytes(UTF_8));
    return client;
  }
}
