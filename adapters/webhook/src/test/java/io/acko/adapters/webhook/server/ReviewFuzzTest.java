package io.acko.adapters.webhook.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("nightly")
class ReviewFuzzTest {
  private static final int MUTATIONS = 500;
  private static final List<String> PATHS =
      List.of(WebhookFixture.CLUSTERS, WebhookFixture.CLUSTER_DEFAULTS, WebhookFixture.TEMPLATES);
  private static final WebhookFixture RIG = new WebhookFixture();

  @AfterAll
  static void end() {
    RIG.close();
  }

  private static List<JsonObject> seeds() {
    return List.of(
        Reviews.creation(Reviews.cluster(3)),
        Reviews.update(Reviews.cluster(9), Reviews.cluster(3)),
        Reviews.deletion(Reviews.cluster(3)),
        Reviews.scale(5),
        Reviews.creationOfTemplate());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void mutatedReviewGetsReviewOrBadRequest(long seed) {
    Random random = new Random(seed);
    HttpClient client = RIG.client();
    for (int i = 0; i < MUTATIONS; i++) {
      byte[] body = mutated(random);
      String path = PATHS.get(random.nextInt(PATHS.size()));
      HttpResponse<String> response = RIG.post(client, path, body);
      String what =
          "seed " + seed + " number " + i + ": " + new String(body, StandardCharsets.UTF_8);
      assertThat(response.statusCode()).as(what).isIn(200, 400);
      assertThat(response.body()).as(what).doesNotContain("Exception", "java.", "at io.acko");
      if (response.statusCode() == 200) {
        JsonObject answer = WebhookFixture.response(response.body());
        assertThat(answer.text("uid")).as(what).isPresent();
        assertThat(answer.text("allowed").orElse("")).as(what).isIn("true", "false");
        assertThat(answer.text("status", "message").orElse(""))
            .as(what)
            .doesNotContain("internal operator error");
      }
    }
  }

  private static byte[] mutated(Random random) {
    JsonObject seed = seeds().get(random.nextInt(seeds().size()));
    if (random.nextInt(3) == 0) {
      byte[] bytes = JsonPrinter.print(seed).getBytes(StandardCharsets.UTF_8);
      for (int n = 0; n <= random.nextInt(4); n++) {
        bytes = Mutation.ofBytes(bytes, random);
      }
      return bytes;
    }
    var tree = (io.acko.domain.json.JsonValue) seed;
    for (int n = 0; n <= random.nextInt(6); n++) {
      tree = Mutation.ofTree(tree, random);
    }
    return JsonPrinter.print(tree).getBytes(StandardCharsets.UTF_8);
  }
}
