package io.acko.adapters.kubernetes.client;

import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.domain.failure.ApiRequest;
import io.acko.domain.failure.Failure;
import io.acko.domain.json.JsonObject;
import io.acko.domain.plan.StepOutcome;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** One entry of {@code rejections/cases.yaml}, which explains the fields. */
record RejectionCase(JsonObject fields) {
  static final Path ANSWERS = Path.of("src/test/resources/rejections/answers.jsonl");

  static List<RejectionCase> all() throws IOException {
    String cases = Files.readString(ANSWERS.resolveSibling("cases.yaml"));
    return yaml("cases:\n" + cases).objects("cases").map(RejectionCase::new).toList();
  }

  static JsonObject yaml(String text) {
    return JsonConverter.read(new KubernetesSerialization().unmarshal(text, Object.class)).asMap();
  }

  /** Returns the failure reason of a response, or {@code Outdated}, as the cases name it. */
  static String reasonOf(ApiResponse response) {
    StepOutcome outcome = new KubernetesFailureMapper().outcome(response);
    if (outcome instanceof StepOutcome.Failed(Failure failure)) {
      return failure.reason().text();
    }
    return outcome instanceof StepOutcome.Conflict ? "Outdated" : outcome.toString();
  }

  String name() {
    return fields.text("name").orElseThrow();
  }

  String reason() {
    return fields.text("reason").orElseThrow();
  }

  ApiRequest request() {
    JsonObject body = body();
    return new ApiRequest(ApiRequest.Verb.WRITE, body.text("kind").orElseThrow(), body);
  }

  private JsonObject body() {
    if (fields.has("pod")) {
      return yaml("apiVersion: v1\nkind: Pod\nmetadata: {name: x}").with("spec", fields.map("pod"));
    }
    if (!fields.has("statefulSet")) {
      return fields.map("send");
    }
    JsonObject template = JsonObject.of("spec", fields.map("statefulSet"));
    return yaml("""
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: x}
        spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}}}
        """)
        .overlaidBy(JsonObject.of("spec", JsonObject.of("template", template)));
  }

  @Override
  public String toString() {
    return name();
  }
}
