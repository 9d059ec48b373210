package io.acko.adapters.kubernetes;

import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.ApiResponse;
import io.acko.adapters.kubernetes.client.ApiResponse.Accepted;
import io.acko.adapters.kubernetes.client.ApiResponse.NoResponse;
import io.acko.adapters.kubernetes.client.ApiResponse.Rejected;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One of the two compared API servers, with its earlier responses. */
final class ApiServerUnderTest {
  static final String NODE = "contract-node";
  static final String OWNER = "owner";
  private static final JsonValue NONE = JsonValue.of("00000000-0000-0000-0000-000000000000");

  private final RestClient api;
  private final String namespace;
  private final String owner;
  private final Map<SampleObject, Map<Integer, Deque<JsonObject>>> seen =
      new EnumMap<>(SampleObject.class);

  ApiServerUnderTest(RestClient api, String namespace) {
    this.api = api;
    this.namespace = namespace;
    JsonObject body =
        JsonObject.build()
            .put("apiVersion", "v1")
            .put("kind", "ConfigMap")
            .put("metadata", JsonObject.EMPTY.with("name", JsonValue.of(OWNER)))
            .build();
    ApiResponse made = api.create(SampleObject.CONFIG_MAP.collection(namespace), body);
    if (!(made instanceof Accepted)) {
      throw new IllegalStateException(made.toString());
    }
    owner = uid(find(SampleObject.CONFIG_MAP.collection(namespace).below(OWNER)).orElseThrow());
  }

  /**
   * The result of a request.
   *
   * @param after the object once its controller has settled
   * @param moved whether the request changed its resource version
   */
  record Result(String answer, Optional<JsonObject> after, boolean moved) {
    @Override
    public String toString() {
      return answer + (moved ? ", moved, " : ", ") + after.map(JsonPrinter::print).orElse("gone");
    }
  }

  Result ask(ApiCall call) {
    Deque<JsonObject> versions =
        seen.computeIfAbsent(call.kind(), _ -> new java.util.TreeMap<>())
            .computeIfAbsent(call.slot(), _ -> new ArrayDeque<>());
    Optional<JsonObject> before = find(path(call));
    before.ifPresent(
        one -> {
          if (versions.isEmpty() || !versions.getLast().equals(one)) {
            versions.addLast(one);
          }
        });
    ApiResponse answer = send(call, before.orElse(JsonObject.EMPTY), versions);
    Optional<JsonObject> written = find(path(call));
    boolean moved =
        !written.map(ApiServerUnderTest::version).equals(before.map(ApiServerUnderTest::version));
    return new Result(text(answer), rested(call).map(this::plain), moved);
  }

  private ApiResponse send(ApiCall call, JsonObject live, Deque<JsonObject> versions) {
    ApiPath path = path(call);
    JsonObject body = call.kind().body(call, owner);
    return switch (call.verb()) {
      case GET -> api.get(path);
      case LIST -> api.get(call.kind().collection(namespace).with("labelSelector", "app=x"));
      case CREATE -> api.create(with(call, call.kind().collection(namespace)), body);
      case APPLY ->
          api.patch(
              call.force() ? with(call, path).with("force", "true") : with(call, path),
              RestClient.ContentType.APPLY,
              held(call, body, live, versions));
      case MERGE ->
          api.patch(
              with(call, path),
              RestClient.ContentType.MERGE_PATCH,
              held(call, body.without("kind").without("apiVersion"), live, versions));
      case TEST_AND_ADD ->
          api.patch(
              with(call, path), RestClient.ContentType.JSON_PATCH, steps(call, live, versions));
      case REPLACE ->
          api.replace(with(call, path), held(call, replaced(call, body, live), live, versions));
      case STATUS ->
          api.patch(
              with(call, path.below("status")),
              RestClient.ContentType.JSON_PATCH,
              JsonArray.of(step("add", "/status", status(call))));
      case FINALIZE -> finalizers(call, List.of("acko.io/test"));
      case RELEASE -> finalizers(call, List.of());
      case DELETE -> api.delete(with(call, path), options(call, live, versions));
      case DELETE_AT_ONCE ->
          api.delete(
              with(call, path),
              options(call, live, versions).with("gracePeriodSeconds", JsonValue.of(0)));
      case EVICT ->
          api.create(
              path.below("eviction"),
              JsonObject.build()
                  .put("apiVersion", "policy/v1")
                  .put("kind", "Eviction")
                  .put("metadata", JsonObject.EMPTY.with("name", JsonValue.of(call.name())))
                  .put("deleteOptions", options(call, live, versions))
                  .build());
    };
  }

  private ApiResponse finalizers(ApiCall call, List<String> desired) {
    JsonObject metadata = JsonObject.EMPTY.with("finalizers", JsonArray.ofTexts(desired));
    return api.patch(
        with(call, path(call)),
        RestClient.ContentType.MERGE_PATCH,
        JsonObject.EMPTY.with("metadata", metadata));
  }

  /** Keeps the immutable fields, as a read-modify-write does. */
  private static JsonObject replaced(ApiCall call, JsonObject body, JsonObject live) {
    return call.kind() == SampleObject.SERVICE && !live.isEmpty()
        ? live.overlaidBy(body).without("status")
        : body;
  }

  private static JsonObject status(ApiCall call) {
    return JsonObject.build()
        .put("phase", "InProgress")
        .put("state", "Updating")
        .put("internal", JsonObject.build().put("hasMonitoringObjects", false).build())
        .put("size", call.form())
        .put("observedGeneration", 1)
        .put("replicas", 0)
        .put("failedReconcileCount", 0)
        .put(
            "circuitBreaker",
            JsonObject.build()
                .put("consecutiveFailures", 0)
                .put("openCount", 0)
                .put("state", "Closed")
                .build())
        .build();
  }

  private JsonArray steps(ApiCall call, JsonObject live, Deque<JsonObject> versions) {
    JsonObject expected = held(call, JsonObject.EMPTY, live, versions).map("metadata");
    java.util.ArrayList<JsonValue> steps = new java.util.ArrayList<>();
    expected
        .entries()
        .forEach((name, value) -> steps.add(step("test", "/metadata/" + name, value)));
    steps.add(
        step(
            "add",
            "/metadata/annotations",
            JsonObject.EMPTY.with("stepped", JsonValue.of("" + call.form()))));
    return JsonArray.of(steps);
  }

  private static JsonObject step(String operation, String path, JsonValue value) {
    return JsonObject.build().put("op", operation).put("path", path).put("value", value).build();
  }

  private JsonObject held(
      ApiCall call, JsonObject body, JsonObject live, Deque<JsonObject> versions) {
    JsonObject metadata = body.map("metadata").overlaidBy(expectation(call, live, versions));
    return body.with("metadata", metadata);
  }

  private static JsonObject options(ApiCall call, JsonObject live, Deque<JsonObject> versions) {
    JsonObject expected = expectation(call, live, versions);
    JsonObject options =
        JsonObject.build().put("apiVersion", "v1").put("kind", "DeleteOptions").build();
    JsonObject simulatedRun =
        call.dryRun() ? options.with("dryRun", JsonArray.of(JsonValue.of("All"))) : options;
    return expected.isEmpty() ? simulatedRun : simulatedRun.with("preconditions", expected);
  }

  private static JsonObject expectation(ApiCall call, JsonObject live, Deque<JsonObject> versions) {
    JsonObjectBuilder expected = JsonObject.build();
    JsonObject metadata = live.map("metadata");
    switch (call.held()) {
      case NOTHING -> {}
      case UID -> expected.put("uid", metadata.get("uid"));
      case OTHER_UID -> expected.put("uid", NONE);
      case VERSION -> expected.put("resourceVersion", metadata.get("resourceVersion"));
      case STALE_VERSION ->
          expected.put(
              "resourceVersion",
              Optional.ofNullable(versions.peekFirst())
                  .flatMap(first -> first.at("metadata", "resourceVersion")));
      case UID_AND_VERSION ->
          expected
              .put("uid", metadata.get("uid"))
              .put("resourceVersion", metadata.get("resourceVersion"));
      case NO_OBJECT -> expected.put("resourceVersion", JsonValue.of("1"));
    }
    return expected.build();
  }

  private ApiPath path(ApiCall call) {
    return call.kind().collection(namespace).below(call.name());
  }

  private static ApiPath with(ApiCall call, ApiPath path) {
    ApiPath managed = path.with("fieldManager", call.manager());
    return call.dryRun() ? managed.with("dryRun", "All") : managed;
  }

  /** Returns the object once its controller has observed the current generation. */
  private Optional<JsonObject> rested(ApiCall call) {
    if (call.kind() == SampleObject.CLAIM || call.kind() == SampleObject.CLUSTER) {
      // Kubernetes 1.35 bumps a new PVC's version at the first write, even without a change.
      // So it does for a new cluster, because that write stores the default of its status.
      var _ = api.patch(path(call), RestClient.ContentType.MERGE_PATCH, JsonObject.EMPTY);
    }
    Optional<JsonObject> now = find(path(call));
    for (int i = 0; i < 400 && now.filter(one -> isStillChanging(call, one)).isPresent(); i++) {
      pause();
      now = find(path(call));
    }
    return now;
  }

  private static boolean isStillChanging(ApiCall call, JsonObject object) {
    boolean controlled =
        call.kind() == SampleObject.STATEFUL_SET || call.kind() == SampleObject.BUDGET;
    return controlled
        && object.get("status").isPresent()
        && object.at("metadata", "deletionTimestamp").isEmpty()
        && !object.at("status", "observedGeneration").equals(object.at("metadata", "generation"));
  }

  private static void pause() {
    try {
      Thread.sleep(5);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(stopped);
    }
  }

  private Optional<JsonObject> find(ApiPath path) {
    return api.get(path) instanceof Accepted(JsonObject body)
        ? Optional.of(body)
        : Optional.empty();
  }

  private JsonObject plain(JsonObject object) {
    return ComparableObjects.plain(object, owner);
  }

  private String text(ApiResponse answer) {
    return switch (answer) {
      case Accepted(JsonObject body) ->
          body.text("kind").filter(kind -> kind.endsWith("List")).isPresent()
              ? "list of "
                  + body.list("items").maps().stream()
                      .map(one -> one.text("metadata", "name").orElse(""))
                      .toList()
              : "accepted, " + body.text("kind").orElse("nothing");
      case Rejected no ->
          no.code()
              + " "
              + no.reason()
              + no.status()
                  .objects("details", "causes")
                  .flatMap(cause -> cause.text("reason").stream())
                  .filter(reason -> !reason.startsWith("FieldValue"))
                  .distinct()
                  .toList();
      case NoResponse(Throwable cause) -> cause.toString();
    };
  }

  private static String uid(JsonObject object) {
    return object.text("metadata", "uid").orElseThrow();
  }

  private static String version(JsonObject object) {
    return object.text("metadata", "resourceVersion").orElseThrow();
  }
}
