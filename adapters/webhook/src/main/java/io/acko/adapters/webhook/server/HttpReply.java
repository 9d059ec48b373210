package io.acko.adapters.webhook.server;

import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import java.nio.charset.StandardCharsets;

/** What goes back over HTTP. */
record HttpReply(int code, String mediaType, String text) {

  /** A review, which is always a 200: whether something may be stored stands inside. */
  static HttpReply review(JsonValue review) {
    return new HttpReply(200, "application/json", JsonPrinter.print(review));
  }

  /** A request that is no review; the sentence is for the person who sent it. */
  static HttpReply refusal(int code, String why) {
    return new HttpReply(code, "text/plain; charset=utf-8", why + "\n");
  }

  byte[] bytes() {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
