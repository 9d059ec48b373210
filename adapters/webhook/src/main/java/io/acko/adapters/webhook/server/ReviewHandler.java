package io.acko.adapters.webhook.server;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.acko.adapters.crd.mapping.BoundedJson;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles one webhook path: checks the HTTP request, parses the review and sends the response. */
final class ReviewHandler implements HttpHandler {
  private static final Logger LOG = LoggerFactory.getLogger(ReviewHandler.class);
  private static final int NO_BODY = -1;

  private final WebhookPath target;
  private final AdmissionHandler handler;
  private final BodyReader bodies;
  private final ReviewExecutor executor;

  /**
   * @param executor the executor that all paths share
   */
  ReviewHandler(
      WebhookPath target, AdmissionHandler handler, BodyReader bodies, ReviewExecutor executor) {
    this.target = target;
    this.handler = handler;
    this.bodies = bodies;
    this.executor = executor;
  }

  @Override
  public void handle(HttpExchange exchange) {
    try (exchange) {
      send(exchange, reply(exchange));
    } catch (IOException gone) {
      LOG.debug("Connection closed before the response was sent: {}", gone.toString());
    }
  }

  static void send(HttpExchange exchange, HttpReply reply) throws IOException {
    exchange.getResponseHeaders().set("Content-Type", reply.mediaType());
    if (exchange.getRequestMethod().equals("HEAD")) {
      exchange.sendResponseHeaders(reply.code(), NO_BODY);
      return;
    }
    byte[] bytes = reply.bytes();
    exchange.sendResponseHeaders(reply.code(), bytes.length);
    exchange.getResponseBody().write(bytes);
  }

  private HttpReply reply(HttpExchange exchange) throws IOException {
    if (!exchange.getRequestURI().getPath().equals(target.path())) {
      return HttpReply.error(404, "unknown webhook path; use " + target.path());
    }
    if (!exchange.getRequestMethod().equals("POST")) {
      exchange.getResponseHeaders().set("Allow", "POST");
      return HttpReply.error(405, "the method must be POST");
    }
    if (!isJson(exchange.getRequestHeaders().getFirst("Content-Type"))) {
      return HttpReply.error(415, "the content type must be application/json");
    }
    return switch (bodies.read(exchange.getRequestBody())) {
      case RequestBody.Complete whole ->
          executor.execute(() -> reviewed(whole.bytes()), () -> bodies.release(whole));
      case RequestBody.TooLong _ ->
          HttpReply.error(413, "the request body exceeds " + BodyReader.MAX_BODY_BYTES + " bytes");
      case RequestBody.OverBudget _ ->
          HttpReply.error(429, "too many concurrent requests; try again");
    };
  }

  private static boolean isJson(@Nullable String mediaType) {
    return Optional.ofNullable(mediaType)
        .map(text -> text.split(";", 2)[0].strip().toLowerCase(Locale.ROOT))
        .filter("application/json"::equals)
        .isPresent();
  }

  private HttpReply reviewed(byte[] bytes) {
    return BoundedJson.ofReview(bytes)
        .map(ReviewRequest::read)
        .map(this::answered)
        .orElseGet(() -> HttpReply.error(400, "the body must be a JSON object"));
  }

  private HttpReply answered(ReviewRequest.Parsed reading) {
    return switch (reading) {
      case ReviewRequest.Parsed.Found(ReviewRequest review) ->
          HttpReply.review(AdmissionResponses.review(review.uid(), handler.handle(target, review)));
      case ReviewRequest.Parsed.Malformed(String why) -> HttpReply.error(400, why);
    };
  }
}
