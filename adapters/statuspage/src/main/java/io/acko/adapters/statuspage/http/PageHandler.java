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
 * Shows a page to whoever sits at the machine, and to nobody else's pages.
 *
 * <p>Whoever reaches the port may read it, so the port is a local one. A site that a person visits
 * may still make their browser ask it, under a name of its own that leads here; so only names of
 * this machine are answered.
 */
final class PageHandler implements HttpHandler {
  private static final int FINE = 200;
  private static final int NOT_FOUND = 404;
  private static final int NOT_ALLOWED = 405;
  private static final int MISDIRECTED = 421;

  private static final Pattern PORT = Pattern.compile(":\\d+$");
  private static final Set<String> HERE = Set.of("localhost", "127.0.0.1", "[::1]");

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
    if (!isHere(exchange.getRequestHeaders().getFirst("Host"))) {
      answer(exchange, MISDIRECTED, "text/plain", "Ask for it as localhost.\n");
    } else if (!method.equals("GET") && !method.equals("HEAD")) {
      exchange.getResponseHeaders().set("Allow", "GET, HEAD");
      answer(exchange, NOT_ALLOWED, "text/plain", "It can only be read.\n");
    } else if (!exchange.getRequestURI().getPath().equals("/")) {
      answer(exchange, NOT_FOUND, "text/plain", "There is one page: /\n");
    } else {
      answer(exchange, FINE, "text/html", page.html().get());
    }
  }

  private static boolean isHere(@Nullable String host) {
    return host != null && HERE.contains(PORT.matcher(host).replaceFirst(""));
  }

  private void answer(HttpExchange exchange, int code, String type, String text)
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

  /** How a policy names a text that stands in the page itself. */
  private static String digest(String text) {
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
      return "'sha256-" + Base64.getEncoder().encodeToString(digest) + "'";
    } catch (NoSuchAlgorithmException never) {
      throw new IllegalStateException("every Java has SHA-256", never);
    }
  }
}
