package io.acko.adapters.kubernetes;

import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.ApiResponse;
import io.acko.adapters.kubernetes.client.ApiResponse.Accepted;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Runs a scenario, acting as the kubelet, and records the pod changes. */
final class StatefulSetTrace {
  private static final Duration LOOK = Duration.ofMillis(100);
  private static final Duration TIMEOUT = Duration.ofMillis(700);
  private static final Optional<String> RUNNING = Optional.of("Running");
  private static final JsonObject AT_ONCE =
      JsonObject.build()
          .put("apiVersion", "v1")
          .put("kind", "DeleteOptions")
          .put("gracePeriodSeconds", 0)
          .build();
  private static final JsonObject LABELS = JsonObject.ofTexts(Map.of("app", "set"));

  private final RestClient api;
  private final String namespace;
  private final Consumer<Duration> reconcileRun;
  private final List<String> reported = new ArrayList<>();
  private final TreeSet<String> batch = new TreeSet<>();
  private final List<String> revisions = new ArrayList<>();
  private TreeMap<String, JsonObject> known = new TreeMap<>();

  StatefulSetTrace(RestClient api, String namespace, Consumer<Duration> reconcileRun) {
    this.api = api;
    this.namespace = namespace;
    this.reconcileRun = reconcileRun;
  }

  List<String> runScenario(StatefulSetScenario scenario) {
    JsonObject set =
        JsonObject.build()
            .put("apiVersion", "apps/v1")
            .put("kind", "StatefulSet")
            .put("metadata", JsonObject.build().put("name", "set").build())
            .put("spec", scenario.spec(template("1"), LABELS))
            .build();
    accepted(api.create(SampleObject.STATEFUL_SET.collection(namespace), set));
    for (String step : scenario.steps()) {
      reported.add(step);
      begin(step.substring(0, step.indexOf(' ')), step.substring(step.indexOf(' ') + 1));
      rest();
    }
    return reported;
  }

  private void begin(String action, String what) {
    switch (action) {
      case "scale" -> change(JsonObject.build().put("replicas", Integer.parseInt(what)).build());
      case "image" -> change(JsonObject.build().put("template", template(what)).build());
      default -> accepted(api.delete(pod("set-" + what), JsonObject.EMPTY));
    }
  }

  private void change(JsonObject spec) {
    accepted(
        api.patch(
            SampleObject.STATEFUL_SET.collection(namespace).below("set"),
            RestClient.ContentType.MERGE_PATCH,
            JsonObject.EMPTY.with("spec", spec)));
  }

  private static JsonObject template(String image) {
    JsonObject container =
        JsonObject.build().put("name", "aerospike-server").put("image", "a:" + image).build();
    return JsonObject.build()
        .put("metadata", JsonObject.EMPTY.with("labels", LABELS))
        .put("spec", JsonObject.EMPTY.with("containers", JsonArray.of(container)))
        .build();
  }

  /** Waits until no pod has changed or waited for the kubelet for a while. */
  private void rest() {
    Duration quiet = Duration.ZERO;
    while (quiet.compareTo(TIMEOUT) < 0 || !isReported()) {
      reconcileRun.accept(LOOK);
      quiet = look() ? Duration.ZERO : quiet.plus(LOOK);
    }
  }

  /** Returns whether the StatefulSet status has the current generation and pod count. */
  private boolean isReported() {
    return api.get(SampleObject.STATEFUL_SET.collection(namespace).below("set"))
            instanceof Accepted(JsonObject set)
        && set.at("status", "observedGeneration").equals(set.at("metadata", "generation"))
        && set.at("status", "replicas").flatMap(JsonValue::asInteger).orElse(0) == known.size();
  }

  /** Records the changes since the last kubelet action, sorted because their order is undefined. */
  private boolean look() {
    TreeMap<String, JsonObject> now = pods();
    List<String> news = changes(now);
    known = now;
    if (!news.isEmpty()) {
      batch.addAll(news);
      return true;
    }
    reported.addAll(batch);
    batch.clear();
    return runScenario(now);
  }

  private boolean runScenario(TreeMap<String, JsonObject> now) {
    List<JsonObject> going = now.values().stream().filter(StatefulSetTrace::isGoing).toList();
    going.forEach(pod -> accepted(api.delete(pod(name(pod)), AT_ONCE)));
    List<JsonObject> fresh =
        now.values().stream()
            .filter(pod -> going.isEmpty() && !pod.text("status", "phase").equals(RUNNING))
            .toList();
    fresh.forEach(this::start);
    return !going.isEmpty() || !fresh.isEmpty();
  }

  /** Returns the changes since the last observation. */
  private List<String> changes(TreeMap<String, JsonObject> now) {
    List<String> changes = new ArrayList<>();
    known.forEach(
        (name, pod) -> {
          Optional<String> uid = Optional.ofNullable(now.get(name)).map(StatefulSetTrace::uid);
          if (!uid.equals(Optional.of(uid(pod)))) {
            changes.add("gone " + name);
          }
        });
    now.forEach(
        (name, pod) -> {
          Optional<JsonObject> before = Optional.ofNullable(known.get(name));
          boolean fresh = !before.map(StatefulSetTrace::uid).equals(Optional.of(uid(pod)));
          if (fresh) {
            changes.add("made " + name + " of " + revision(pod));
          }
          if (isGoing(pod) && (fresh || !isGoing(before.orElseThrow()))) {
            changes.add("ending " + name);
          }
        });
    return changes;
  }

  private String revision(JsonObject pod) {
    String hash = pod.text("metadata", "labels", "controller-revision-hash").orElse("");
    if (!revisions.contains(hash)) {
      revisions.add(hash);
    }
    return "revision " + (revisions.indexOf(hash) + 1);
  }

  private void start(JsonObject pod) {
    JsonObject target =
        JsonObject.build()
            .put("kind", "Node")
            .put("apiVersion", "v1")
            .put("name", ApiServerUnderTest.NODE)
            .build();
    accepted(
        api.create(
            pod(name(pod)).below("binding"),
            JsonObject.build()
                .put("apiVersion", "v1")
                .put("kind", "Binding")
                .put("metadata", JsonObject.build().put("name", name(pod)).build())
                .put("target", target)
                .build()));
    JsonObject ready = JsonObject.build().put("type", "Ready").put("status", "True").build();
    JsonObject status =
        JsonObject.build().put("phase", "Running").put("conditions", JsonArray.of(ready)).build();
    accepted(
        api.patch(
            pod(name(pod)).below("status"),
            RestClient.ContentType.MERGE_PATCH,
            JsonObject.EMPTY.with("status", status)));
  }

  private TreeMap<String, JsonObject> pods() {
    TreeMap<String, JsonObject> pods = new TreeMap<>();
    if (api.get(SampleObject.POD.collection(namespace).with("labelSelector", "app=set"))
        instanceof Accepted(JsonObject list)) {
      list.list("items").maps().forEach(pod -> pods.put(name(pod), pod));
    }
    return pods;
  }

  private ApiPath pod(String name) {
    return SampleObject.POD.collection(namespace).below(name);
  }

  private static boolean isGoing(JsonObject pod) {
    return pod.at("metadata", "deletionTimestamp").isPresent();
  }

  private static String name(JsonObject pod) {
    return pod.text("metadata", "name").orElseThrow();
  }

  private static String uid(JsonObject pod) {
    return pod.text("metadata", "uid").orElseThrow();
  }

  private static void accepted(ApiResponse answer) {
    if (!(answer instanceof Accepted)) {
      throw new IllegalStateException(answer.toString());
    }
  }
}
