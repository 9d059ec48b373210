package io.acko.adapters.webhook.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.cron.UnixCronCalendar;
import io.acko.application.usecase.AdmitResource;
import io.acko.domain.Clusters;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReviewRequestTest {
  private static final WebhookFixture RIG = new WebhookFixture();
  private static final HttpClient CLIENT = RIG.client();

  @AfterAll
  static void end() {
    RIG.close();
  }

  private static JsonObject validated(JsonObject review) {
    return RIG.answer(CLIENT, WebhookFixture.CLUSTERS, review);
  }

  private static boolean allows(JsonObject response) {
    return response.text("allowed").orElseThrow().equals("true");
  }

  private static JsonObject terminating(JsonObject object) {
    JsonObject metadata =
        object.map("metadata").with("deletionTimestamp", JsonValue.of("2026-01-01T00:00:00Z"));
    return object.with("metadata", metadata);
  }

  @Test
  void allowsValidClusterAndEchoesUid() {
    JsonObject response = validated(Reviews.creation(Reviews.cluster(3)));
    assertThat(allows(response)).isTrue();
    assertThat(response.text("uid")).contains(Reviews.UID);
  }

  @Test
  void deniesInvalidClusterWithAllCauses() {
    JsonObject response = validated(Reviews.creation(Reviews.cluster(9)));
    assertThat(allows(response)).isFalse();
    JsonObject status = response.map("status");
    assertThat(status.text("code")).contains("422");
    assertThat(status.text("reason")).contains("Invalid");
    var causes = status.map("details").list("causes").maps();
    assertThat(status.text("message").orElseThrow().lines()).hasSameSizeAs(causes);
    assertThat(causes).anyMatch(cause -> cause.text("field").equals(Optional.of("spec.size")));
    assertThat(status.text("message").orElseThrow()).contains("spec.size").contains("8");
    assertThat(status.map("details").text("kind")).contains("AerospikeCluster");
    assertThat(status.map("details").text("name")).contains(Clusters.KEY.name());
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 8})
  void allowsScaleWithinLimit(int size) {
    assertThat(allows(validated(Reviews.scale(size)))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void deniesScaleBelowReplicationFactor(int size) {
    assertThat(allows(validated(Reviews.scale(size)))).isFalse();
  }

  @Test
  void deniesScaleAboveLimit() {
    JsonObject response = validated(Reviews.scale(9));
    assertThat(allows(response)).isFalse();
    assertThat(response.text("status", "message").orElseThrow()).contains("spec.size");
  }

  @Test
  void scaleWithoutUidLearnsNothingAboutTheCluster() {
    JsonObject review = Reviews.scale(1);
    JsonObject response =
        validated(review.with("request", review.map("request").without("oldObject")));
    assertThat(allows(response)).isFalse();
    assertThat(response.toString()).contains("metadata.uid").doesNotContain("replication-factor");
  }

  @Test
  void deniesNonNumericScale() {
    JsonObject review = Reviews.scale(3);
    JsonObject request = review.map("request");
    JsonObject scale =
        request
            .map("object")
            .with("spec", Clusters.specDocument(3).with("replicas", JsonValue.of("many")));
    assertThat(allows(validated(review.with("request", request.with("object", scale))))).isFalse();
  }

  @Test
  void allowsDeletion() {
    assertThat(allows(validated(Reviews.deletion(Reviews.cluster(9))))).isTrue();
    assertThat(allows(validated(Reviews.deletion(kept(Reviews.cluster(3), false))))).isTrue();
    assertThat(allows(validated(Reviews.deletion(terminating(kept(Reviews.cluster(3), true))))))
        .isTrue();
  }

  @Test
  void deniesProtectedDeletionWithRemedy() {
    JsonObject answer = validated(Reviews.deletion(kept(Reviews.cluster(3), true)));
    assertThat(allows(answer)).isFalse();
    assertThat(answer.toString())
        .contains("spec.lifecycle.deletionProtection")
        .contains("set it to false first");
  }

  private static JsonObject kept(JsonObject cluster, boolean is) {
    JsonObject lifecycle = JsonObject.build().put("deletionProtection", is).build();
    return cluster.with("spec", cluster.map("spec").with("lifecycle", lifecycle));
  }

  @Test
  void allowsFinalizerRemovalOnInvalidResource() {
    JsonObject review =
        Reviews.update(terminating(Reviews.cluster(9)), terminating(Reviews.cluster(9)));
    assertThat(allows(validated(review))).isTrue();
    JsonObject mutated = RIG.answer(CLIENT, WebhookFixture.CLUSTER_DEFAULTS, review);
    assertThat(allows(mutated)).isTrue();
    assertThat(mutated.get("patch")).isEmpty();
  }

  @Test
  void existingErrorDoesNotBlockUnrelatedUpdate() {
    JsonObject before = Reviews.cluster(9);
    JsonObject after =
        before.with("metadata", before.map("metadata").with("labels", JsonObject.EMPTY));
    JsonObject response = validated(Reviews.update(after, before));
    assertThat(allows(response)).isTrue();
    assertThat(response.list("warnings").texts()).isNotEmpty();
  }

  @Test
  void allowsOtherSubresources() {
    JsonObject review = Reviews.update(Reviews.cluster(9), Reviews.cluster(3));
    JsonObject status =
        review.with("request", review.map("request").with("subResource", JsonValue.of("status")));
    assertThat(allows(validated(status))).isTrue();
  }

  @Test
  void validatesTemplateAtItsOwnPath() {
    assertThat(allows(RIG.answer(CLIENT, WebhookFixture.TEMPLATES, Reviews.creationOfTemplate())))
        .isTrue();
    assertThat(allows(validated(Reviews.creationOfTemplate()))).isFalse();
  }

  @Test
  @Tag("B098")
  void patchContainsOnlyDefaults() {
    JsonObject spec =
        Clusters.specDocument(3)
            .with("monitoring", JsonObject.EMPTY.with("enabled", JsonValue.of(true)))
            .with("fromTheFuture", JsonObject.EMPTY.with("kept", JsonValue.of("as it is")));
    JsonObject response =
        RIG.answer(
            CLIENT, WebhookFixture.CLUSTER_DEFAULTS, Reviews.creation(Reviews.cluster(spec)));
    assertThat(allows(response)).isTrue();
    assertThat(response.text("patchType")).contains("JSONPatch");
    String patch =
        new String(
            Base64.getDecoder().decode(response.text("patch").orElseThrow()),
            StandardCharsets.UTF_8);
    assertThat(patch)
        .startsWith("[{")
        .contains("/spec/monitoring/port")
        .doesNotContain("fromTheFuture", "\"path\":\"/spec\"");
  }

  @Test
  void noPatchWithoutMissingDefaults() {
    JsonObject response =
        RIG.answer(CLIENT, WebhookFixture.CLUSTER_DEFAULTS, Reviews.creation(Reviews.cluster(3)));
    assertThat(response.entries()).containsOnlyKeys("uid", "allowed");
  }

  @Test
  void deniesScaleWhileCacheIsNotSynced() {
    AdmitResource unsynced =
        new AdmitResource(
            _ -> new ReadResult.Unknown<>("no list yet"),
            _ -> new ReadResult.Unknown<>("no list yet"),
            new UnixCronCalendar());
    try (WebhookFixture rig = new WebhookFixture(unsynced)) {
      JsonObject response = rig.answer(rig.client(), WebhookFixture.CLUSTERS, Reviews.scale(3));
      assertThat(allows(response)).isFalse();
      assertThat(response.text("status", "message").orElseThrow())
          .contains("try again")
          .doesNotContain("no list yet");
    }
  }

  @Test
  void internalErrorDoesNotLeakDetails() {
    AdmitResource mistaken =
        new AdmitResource(
            _ -> new ReadResult.NotFound<>(),
            _ -> {
              throw new IllegalStateException("secret inside");
            },
            new UnixCronCalendar());
    try (WebhookFixture rig = new WebhookFixture(mistaken)) {
      JsonObject response = rig.answer(rig.client(), WebhookFixture.CLUSTERS, Reviews.scale(3));
      assertThat(allows(response)).isFalse();
      assertThat(response.toString()).doesNotContain("secret", "Exception").contains("log");
    }
  }
}
