package io.acko.adapters.testkit.apiserver;

import io.acko.adapters.simulation.kubernetes.FaultInjectingApi.Verb;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Handles the API requests of one user. */
public final class ApiRequestHandler {
  private final ObjectStore store;
  private final ObjectSerializer printed;
  private final WriteHandler writes;
  private final WriteInterceptor gate;

  /**
   * Creates a handler.
   *
   * @param by the user who sends the requests
   * @param gate intercepts every write
   */
  public ApiRequestHandler(ObjectStore store, StoreWriter by, WriteInterceptor gate) {
    this.store = store;
    this.gate = gate;
    this.printed = new ObjectSerializer(store);
    this.writes = new WriteHandler(store, by, printed);
  }

  /** Intercepts a write before it takes effect. */
  public interface WriteInterceptor {
    /** Allows all writes. */
    WriteInterceptor OPEN = (_, _, _, effect) -> effect.get();

    WriteResponse write(
        Verb verb, ObjectKey key, WriteCondition expected, Supplier<WriteResponse> effect);
  }

  /** Handles a request. Returns empty if the response to a write is lost by an injected fault. */
  public Optional<Response> answer(Request request) {
    Optional<RequestTarget> found = RequestTarget.of(request.path());
    if (found.isEmpty()) {
      return Discovery.of(request)
          .or(() -> Optional.of(StatusResponses.notFound("the requested resource")));
    }
    RequestTarget target = found.get();
    return switch (request.method()) {
      case "GET" -> Optional.of(read(target, request));
      case "POST" -> posted(target, request);
      case "PUT" -> changed(target, request, () -> writes.replace(target, request));
      case "PATCH" -> changed(target, request, () -> writes.patch(target, request));
      case "DELETE" -> deleted(target, request);
      default -> Optional.of(StatusResponses.notFound(request.method()));
    };
  }

  private Response read(RequestTarget target, Request request) {
    if (target.isOfObject()) {
      return store
          .get(target.key())
          .map(stored -> Response.ok(printed.of(stored)))
          .orElseGet(() -> StatusResponses.rejected(target, WriteHandler.missing(target)));
    }
    Selector selector = Selector.of(request);
    List<JsonObject> items =
        store.list(target.resource().kind()).stream()
            .filter(stored -> isIn(target, stored))
            .map(printed::of)
            .filter(selector::matches)
            .toList();
    return Response.ok(printed.list(target.resource(), items));
  }

  static boolean isIn(RequestTarget target, StoredObject stored) {
    return target.namespace().isEmpty() || stored.key().namespace().equals(target.namespace());
  }

  private Optional<Response> posted(RequestTarget target, Request request) {
    return switch (target.below()) {
      case "" -> created(target, request);
      case "eviction" ->
          answered(
                  target,
                  201,
                  write(request, Verb.DELETE, target.key(), () -> writes.evict(target, request)))
              .map(response -> response.isSuccessful() ? done() : response);
      case "binding" ->
          answered(
                  target,
                  201,
                  write(request, Verb.PATCH, target.key(), () -> writes.bind(target, request)))
              .map(response -> response.isSuccessful() ? done() : response);
      default -> Optional.of(StatusResponses.notFound(target.below()));
    };
  }

  private static Response done() {
    return Response.created(
        JsonObject.build()
            .put("apiVersion", "v1")
            .put("kind", "Status")
            .put("status", "Success")
            .build());
  }

  private Optional<Response> created(RequestTarget target, Request request) {
    ObjectKey key = target.named(name(request.body().asMap()));
    RequestTarget own = new RequestTarget(target.resource(), target.namespace(), key.name(), "");
    return answered(own, 201, write(request, Verb.CREATE, key, () -> writes.create(own, request)));
  }

  /**
   * Returns the name of a new object. A generated name ends with the store's version, because it
   * has to be unique but not random.
   */
  private String name(JsonObject body) {
    return body.text("metadata", "name")
        .orElseGet(() -> body.text("metadata", "generateName").orElse("") + store.version());
  }

  private Optional<Response> changed(
      RequestTarget target, Request request, Supplier<WriteResponse> effect) {
    boolean there = store.get(target.key()).isPresent();
    return answered(
        target, there ? 200 : 201, write(request, verb(target, request), target.key(), effect));
  }

  /**
   * Classifies a PUT or PATCH for the interceptor. A server-side apply without a UID counts as a
   * creation.
   */
  private static Verb verb(RequestTarget target, Request request) {
    if (target.below().equals("status")) {
      return Verb.STATUS;
    }
    boolean applies = request.mediaType().startsWith(WriteHandler.APPLY);
    boolean known = request.body().asMap().text("metadata", "uid").isPresent();
    return !applies ? Verb.PATCH : known ? Verb.APPLY : Verb.CREATE;
  }

  private Optional<Response> deleted(RequestTarget target, Request request) {
    return target.isOfObject() ? deletedOne(target, request) : deletedAll(target, request);
  }

  private Optional<Response> deletedAll(RequestTarget target, Request request) {
    for (StoredObject stored : List.copyOf(store.list(target.resource().kind()))) {
      if (isIn(target, stored)) {
        ObjectKey key = stored.key();
        RequestTarget one = new RequestTarget(target.resource(), key.namespace(), key.name(), "");
        Optional<Response> answer = deletedOne(one, request);
        if (answer.filter(Response::isSuccessful).isEmpty()) {
          return answer;
        }
      }
    }
    return Optional.of(StatusResponses.success(target, ""));
  }

  private Optional<Response> deletedOne(RequestTarget target, Request request) {
    Optional<StoredObject> before = store.get(target.key());
    WriteResponse answer =
        write(request, Verb.DELETE, target.key(), () -> writes.delete(target, request));
    return answer instanceof WriteResponse.Accepted(StoredObject object, boolean _)
            && !target.resource().is(Resource.Flag.RETURNED)
            && !object.terminating()
        ? before.map(gone -> StatusResponses.success(target, gone.uid().text()))
        : answered(target, 200, answer);
  }

  private WriteResponse write(
      Request request, Verb verb, ObjectKey key, Supplier<WriteResponse> effect) {
    return request.isDryRun()
        ? store.dryRun(effect)
        : gate.write(verb, key, WriteHandler.expected(request), effect);
  }

  private Optional<Response> answered(RequestTarget target, int code, WriteResponse answer) {
    return switch (answer) {
      case WriteResponse.Accepted(StoredObject object, boolean _) ->
          Optional.of(new Response(code, Optional.empty(), shown(target, printed.of(object))));
      case WriteResponse.Rejected rejected ->
          Optional.of(StatusResponses.rejected(target, rejected));
      case WriteResponse.NoResponse _ -> Optional.empty();
    };
  }

  private static JsonObject shown(RequestTarget target, JsonObject object) {
    if (!target.below().equals("scale")) {
      return object;
    }
    JsonValue replicas = object.at("spec", "replicas").orElse(JsonValue.of(1));
    return JsonObject.build()
        .put("apiVersion", "autoscaling/v1")
        .put("kind", "Scale")
        .put("metadata", object.map("metadata"))
        .put("spec", JsonObject.EMPTY.with("replicas", replicas))
        .build();
  }
}
