package io.acko.adapters.testkit.apiserver;

import io.acko.adapters.crd.mapping.JsonPatches;
import io.acko.adapters.crd.mapping.StatusMapping;
import io.acko.adapters.simulation.kubernetes.EvictionApi;
import io.acko.adapters.simulation.kubernetes.FieldOwners;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStatus;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.PodState;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.adapters.simulation.kubernetes.WriteResponse.Accepted;
import io.acko.adapters.simulation.kubernetes.WriteResponse.Rejected;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Applies write requests to the simulated store. */
final class WriteHandler {
  static final String APPLY = "application/apply-patch";

  private static final String STRATEGIC = "application/strategic-merge-patch";

  private static final Rejected OTHER_UID =
      Rejected.invalid("metadata.uid", " Invalid value: field is immutable");

  private final ObjectStore store;
  private final StoreWriter by;
  private final ObjectSerializer printed;

  WriteHandler(ObjectStore store, StoreWriter by, ObjectSerializer printed) {
    this.store = store;
    this.by = by;
    this.printed = printed;
  }

  WriteResponse create(RequestTarget target, Request request) {
    JsonObject body = request.body().asMap();
    if (body.text("metadata", "resourceVersion").isPresent()) {
      return Rejected.because(
          500, "InternalError", "resourceVersion should not be set on objects to be created");
    }
    return bound(
        target, store.create(by, request.manager(), target.key(), requested(target, body)));
  }

  private static JsonObject requested(RequestTarget target, JsonObject body) {
    JsonObject requested = ObjectSerializer.toStored(target.resource(), body);
    return requested.map("metadata").get("name").isPresent()
        ? requested
        : requested.with(
            "metadata", requested.map("metadata").with("name", JsonValue.of(target.name())));
  }

  /**
   * If the write created a pod with {@code spec.nodeName}, binds the pod to that Kubernetes node
   * immediately. Any other answer is returned unchanged.
   */
  private WriteResponse bound(RequestTarget target, WriteResponse answer) {
    return answer instanceof Accepted(StoredObject pod, boolean _)
            && target.resource() == Resource.PODS
        ? pod.spec()
            .text("nodeName")
            .filter(_ -> store.get(target.key()).isPresent())
            .map(node -> store.setInitialStatus(pod, bound(pod.pod(), node)))
            .orElse(answer)
        : answer;
  }

  private static PodState bound(PodState state, String node) {
    return new PodState(
        node,
        state.address(),
        state.running(),
        state.containersReady(),
        state.gateOpen(),
        state.ready(),
        state.notReadySince(),
        state.waitingReason());
  }

  WriteResponse replace(RequestTarget target, Request request) {
    JsonObject body = request.body().asMap();
    Optional<StoredObject> live = store.get(target.key());
    if (live.isEmpty()) {
      return made(target, request, body);
    }
    if (target.resource().is(Resource.Flag.VERSIONED_PUT)
        && body.text("metadata", "resourceVersion").isEmpty()
        && expected(body.map("metadata")).uid().map(live.get().uid()::equals).orElse(true)) {
      return Rejected.invalid("metadata.resourceVersion", " Invalid value: 0: must be specified");
    }
    return changed(target, request, live.get(), body);
  }

  /** Handles a PUT for an object that does not exist. Only some resource types create it. */
  private WriteResponse made(RequestTarget target, Request request, JsonObject body) {
    if (!target.resource().is(Resource.Flag.MADE_BY_PUT)) {
      return missing(target);
    }
    return expected(body.map("metadata")).uid().isEmpty()
        ? store.create(by, request.manager(), target.key(), requested(target, body))
        : Rejected.because(409, "Conflict", target.key() + " not found");
  }

  WriteResponse patch(RequestTarget target, Request request) {
    if (request.mediaType().startsWith(APPLY)) {
      return apply(target, request);
    }
    Optional<StoredObject> live = store.get(target.key());
    if (live.isEmpty()) {
      return missing(target);
    }
    JsonObject before = printed.of(live.get());
    JsonObject after;
    if (request.mediaType().startsWith("application/json-patch")) {
      try {
        after = JsonPatches.apply(before, request.body().asList());
      } catch (IllegalArgumentException e) {
        return Rejected.because(
            422,
            "Invalid",
            "the server rejected our request due to an error in our request: " + e.getMessage());
      }
    } else if (request.mediaType().startsWith(STRATEGIC)) {
      after = strategicMerge(before, request.body().asMap());
    } else {
      after = JsonPatches.merge(before, request.body().asMap());
    }
    return changed(target, request, live.get(), after);
  }

  /** A merge patch, except that status conditions are merged by their type. */
  private static JsonObject strategicMerge(JsonObject object, JsonObject patch) {
    JsonObject merged = JsonPatches.merge(object, patch);
    List<JsonObject> changed = patch.map("status").list("conditions").maps();
    List<JsonValue> conditions = new ArrayList<>(changed);
    object.map("status").list("conditions").maps().stream()
        .filter(old -> changed.stream().noneMatch(one -> one.text("type").equals(old.text("type"))))
        .forEach(conditions::add);
    return conditions.isEmpty()
        ? merged
        : merged.with("status", merged.map("status").with("conditions", JsonArray.of(conditions)));
  }

  private WriteResponse apply(RequestTarget target, Request request) {
    JsonObject body = request.body().asMap();
    Optional<StoredObject> live = store.get(target.key());
    JsonObject requested =
        live.map(there -> ObjectSerializer.toStored(target.resource(), there, body))
            .orElseGet(() -> requested(target, body));
    boolean force = request.parameter("force").filter("true"::equals).isPresent();
    WriteResponse answer =
        store.apply(
            by,
            new ObjectStore.ApplyRequest(request.manager(), force, requested),
            target.key(),
            expected(body.map("metadata")));
    return live.map(there -> response(there, body, answer)).orElseGet(() -> bound(target, answer));
  }

  /**
   * Translates the store's answer to a server-side apply. If a conflict comes neither from field
   * ownership nor from the resourceVersion, the request had a different UID. Kubernetes reports
   * that case as a change of an immutable field.
   */
  private static WriteResponse response(StoredObject live, JsonObject body, WriteResponse answer) {
    WriteCondition expected = expected(body.map("metadata"));
    boolean conflict =
        answer instanceof Rejected rejected
            && rejected.reason().equals("Conflict")
            && !rejected.answer().hasCause(FieldOwners.CONFLICT);
    return conflict && expected.version().map(live.resourceVersion()::equals).orElse(true)
        ? OTHER_UID
        : answer;
  }

  /**
   * Stores {@code after}, the result of a PUT or a patch, unless it names another resourceVersion
   * or UID than the live object has.
   */
  private WriteResponse changed(
      RequestTarget target, Request request, StoredObject live, JsonObject after) {
    WriteCondition expected = expected(after.map("metadata"));
    if (!expected.version().map(live.resourceVersion()::equals).orElse(true)) {
      return Rejected.because(409, "Conflict", target.key() + " has changed");
    }
    if (!expected.uid().map(live.uid()::equals).orElse(true)) {
      return otherUid(target, request);
    }
    return target.below().equals("status")
        ? store.updateStatus(by, target.key(), expected, status(request, live, after.map("status")))
        : store.edit(
            by,
            request.manager(),
            target.key(),
            expected,
            written -> edited(target, live, written, after));
  }

  private static WriteResponse otherUid(RequestTarget target, Request request) {
    return request.method().equals("PUT")
        ? Rejected.because(409, "Conflict", target.key() + ": UID mismatch")
        : OTHER_UID;
  }

  private static JsonObject edited(
      RequestTarget target, StoredObject live, JsonObject written, JsonObject after) {
    if (!target.below().equals("scale")) {
      return ObjectSerializer.toStored(target.resource(), live, after);
    }
    JsonValue replicas = after.at("spec", "replicas").orElse(JsonValue.of(1));
    return written.with("spec", written.map("spec").with("replicas", replicas));
  }

  private static ObjectStatus status(Request request, StoredObject live, JsonObject status) {
    String kind = live.key().kind();
    if (kind.equals(Kinds.CLUSTER)) {
      return new ObjectStatus.OfCluster(StatusMapping.read(status));
    }
    if (kind.equals(Kinds.POD) && request.mediaType().startsWith(STRATEGIC)) {
      // This write comes from the owner of the readiness gate, not from a kubelet.
      return live.pod().gated(PodStatusParser.isGateOpen(status));
    }
    return kind.equals(Kinds.POD)
        ? PodStatusParser.read(live.pod(), status)
        : new ObjectStatus.Fields(status);
  }

  WriteResponse delete(RequestTarget target, Request request) {
    JsonObject options = request.body().asMap();
    WriteResponse answer = store.delete(by, target.key(), preconditions(options));
    boolean atOnce =
        options.get("gracePeriodSeconds").flatMap(JsonValue::asInteger).equals(Optional.of(0));
    if (atOnce
        && target.resource() == Resource.PODS
        && answer instanceof Accepted(StoredObject pod, boolean _)
        && pod.finalizers().isEmpty()) {
      store.finish(by, target.key(), pod.uid());
    }
    return answer;
  }

  WriteResponse evict(RequestTarget target, Request request) {
    WriteCondition expected = preconditions(request.body().asMap().map("deleteOptions"));
    return new EvictionApi(store).evict(by, target.key(), expected);
  }

  WriteResponse bind(RequestTarget target, Request request) {
    String node = request.body().asMap().text("target", "name").orElse("");
    return store
        .get(target.key())
        .map(pod -> store.updateStatus(by, pod.key(), WriteCondition.ANY, bound(pod.pod(), node)))
        .orElseGet(() -> missing(target));
  }

  /** Returns the preconditions of a request. */
  static WriteCondition expected(Request request) {
    JsonObject body = request.body().asMap();
    JsonObject options = body.get("deleteOptions").isPresent() ? body.map("deleteOptions") : body;
    return options.get("preconditions").isPresent()
        ? preconditions(options)
        : expected(body.map("metadata"));
  }

  private static WriteCondition preconditions(JsonObject options) {
    return expected(options.map("preconditions"));
  }

  private static WriteCondition expected(JsonObject metadata) {
    return new WriteCondition(
        metadata.text("uid").map(Uid::new),
        metadata.text("resourceVersion").filter(text -> !text.isEmpty()).map(ResourceVersion::new));
  }

  static Rejected missing(RequestTarget target) {
    return Rejected.because(
        404, "NotFound", target.resource().plural() + " \"" + target.name() + "\" not found");
  }
}
