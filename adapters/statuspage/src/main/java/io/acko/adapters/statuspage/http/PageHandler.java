package io.acko.adapters.statuspage.http;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Serves the status page to local clients.
 *
 * <p>The page has no authentication, so it listens on loopback only. The {@code Host} header is
 * checked to prevent DNS rebinding.
 */
final class PageHandler implements HttpHandler {
  private static final int OK = 200;
  private static final int NOT_FOUND = 404;
  private static final int NOT_ALLOWED = 405;
  private static final int MISDIRECTED = 421;

  private static final Pattern PORT = Pattern.compile(":\\d+$");
  private static final Set<String> LOCAL_HOSTS = Set.of("localhost", "127.0.0.1", "[::1]");

  private final PageSource page;
  private final String policy;

  PageHandler(PageSource page) {
    this.page = page;
    policy =
        "default-src 'none'; style-src "
            + digest(page.style())
            + "; script-src "
            + digest(page.script())
            + "; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
  }

  @Override
  public void handle(HttpExchange exchange) throws IOException {
    String method = exchange.getRequestMethod();
    if (!isLocal(exchange.getRequestHeaders().getFirst("Host"))) {
      respond(exchange, MISDIRECTED, "text/plain", "Use localhost as the host name.\n");
    } else if (!method.equals("GET") && !method.equals("HEAD")) {
      exchange.getResponseHeaders().set("Allow", "GET, HEAD");
      respond(exchange, NOT_ALLOWED, "text/plain", "Only GET and HEAD are allowed.\n");
    } else if (!exchange.getRequestURI().getPath().equals("/")) {
      respond(exchange, NOT_FOUND, "text/plain", "Not found. The status page is at /\n");
    } else {
      respond(exchange, OK, "text/html", page.html().get());
    }
  }

  private static boolean isLocal(@Nullable String host) {
    return host != null && LOCAL_HOSTS.contains(PORT.matcher(host).replaceFirst(""));
  }

  private void respond(HttpExchange exchange, int code, String type, String text)
      throws IOException {
    byte[] body = text.getBytes(StandardCharsets.UTF_8);
    try (exchange) {
      Headers headers = exchange.getResponseHeaders();
      headers.set("Content-Type", type + "; charset=utf-8");
      headers.set("Content-Security-Policy", policy);
      headers.set("X-Frame-Options", "DENY");
      headers.set("X-Content-Type-Options", "nosniff");
      headers.set("Referrer-Policy", "no-referrer");
      headers.set("Cross-Origin-Resource-Policy", "same-origin");
      headers.set("Cross-Origin-Opener-Policy", "same-origin");
      headers.set("Cache-Control", "no-store");
      if (exchange.getRequestMethod().equals("HEAD")) {
        exchange.sendResponseHeaders(code, -1);
      } else {
        exchange.sendResponseHeaders(code, body.length);
        exchange.getResponseBody().write(body);
      }
    }
  }

  /** Returns the Content Security Policy hash source for an inline style or script. */
  private static String digest(String text) {
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
      return "'sha256-" + Base64.getEncoder().encodeToString(digest) + "'";
    } catch (NoSuchAlgorithmException never) {
      throw new IllegalStateException("SHA-256 is not available", never);
    }
  }
}
