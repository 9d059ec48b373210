package io.acko.adapters.webhook.server;

import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import java.nio.charset.StandardCharsets;

/** An HTTP response. */
record HttpReply(int code, String mediaType, String text) {

  /** Returns an AdmissionReview. The status code is 200 even if the request is denied. */
  static HttpReply review(JsonValue review) {
    return new HttpReply(200, "application/json", JsonPrinter.print(review));
  }

  /** Returns a plain-text error. */
  static HttpReply error(int code, String why) {
    return new HttpReply(code, "text/plain; charset=utf-8", why + "\n");
  }

  byte[] bytes() {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
