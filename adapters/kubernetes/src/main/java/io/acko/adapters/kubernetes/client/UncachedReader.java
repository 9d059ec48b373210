package io.acko.adapters.kubernetes.client;

import io.acko.adapters.kubernetes.client.ApiResponse.Accepted;
import io.acko.adapters.kubernetes.client.ApiResponse.NoResponse;
import io.acko.adapters.kubernetes.client.ApiResponse.Rejected;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterKey;
import java.util.List;

/** Sends uncached GET requests and converts errors to messages for the user. */
public final class UncachedReader {
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;

  private final RestClient api;
  private final KubernetesFailureMapper mapper;

  public UncachedReader(RestClient api, KubernetesFailureMapper mapper) {
    this.api = api;
    this.mapper = mapper;
  }

  /** Reads an AerospikeCluster. */
  public ReadResult<JsonObject> cluster(ClusterKey key) {
    return object(ApiPath.of(key), "AerospikeClusters");
  }

  /**
   * Reads an object.
   *
   * @param kinds the plural kind, for the message if its CRD is not installed
   */
  public ReadResult<JsonObject> object(ApiPath path, String kinds) {
    return switch (get(path)) {
      case Accepted(JsonObject body) -> new ReadResult.Found<>(stripped(body));
      case Rejected rejected when rejected.code() == NOT_FOUND && namesAnObject(rejected) ->
          new ReadResult.NotFound<>();
      case Rejected rejected when rejected.code() == NOT_FOUND ->
          new ReadResult.Unknown<>(
              "the API server does not serve "
                  + kinds
                  + "; install the CRDs with: acko crds | kubectl apply --server-side -f -");
      case Rejected rejected -> new ReadResult.Unknown<>(describe(rejected));
      case NoResponse unanswered -> new ReadResult.Unknown<>(describe(unanswered));
    };
  }

  /** Reads the items of a list. */
  public Reading<List<JsonObject>> items(ApiPath path) {
    return list(path).map(list -> list.list("items").maps());
  }

  /** Reads a list. */
  public Reading<JsonObject> list(ApiPath path) {
    return list(get(path));
  }

  /** Reads a list, which is empty if its CRD is not installed. */
  public Reading<JsonObject> listIfInstalled(ApiPath path) {
    ApiResponse response = get(path);
    return response.isNotFound() ? new Reading.Known<>(JsonObject.EMPTY) : list(response);
  }

  private Reading<JsonObject> list(ApiResponse response) {
    return switch (response) {
      case Accepted(JsonObject body) -> new Reading.Known<>(body);
      case Rejected rejected -> new Reading.Unknown<>(describe(rejected));
      case NoResponse unanswered -> new Reading.Unknown<>(describe(unanswered));
    };
  }

  /**
   * Reads a list. For an optional kind, the result is {@code NotFound} if the API server does not
   * serve the kind or forbids the request.
   */
  public ReadResult<JsonObject> listOfKind(ApiPath path, boolean optional) {
    return switch (get(path)) {
      case Accepted(JsonObject body) -> new ReadResult.Found<>(body);
      case Rejected rejected
          when optional && (rejected.code() == NOT_FOUND || rejected.code() == FORBIDDEN) ->
          new ReadResult.NotFound<>();
      case Rejected rejected -> new ReadResult.Unknown<>(describe(rejected));
      case NoResponse unanswered -> new ReadResult.Unknown<>(describe(unanswered));
    };
  }

  /** Removes the managed fields, which are about half of an object's size. */
  public static JsonObject stripped(JsonObject object) {
    return object.with("metadata", object.map("metadata").without("managedFields"));
  }

  private ApiResponse get(ApiPath path) {
    try {
      return api.get(path);
    } catch (RuntimeException e) {
      return new NoResponse(e);
    }
  }

  /**
   * Returns whether the error names an object. A 404 with a name means that this object is missing.
   * A 404 without a name means that the API server does not serve the kind.
   */
  private static boolean namesAnObject(Rejected rejected) {
    return rejected.status().text("details", "name").filter(name -> !name.isEmpty()).isPresent();
  }

  private static String describe(Rejected rejected) {
    String message = rejected.message();
    return rejected.code() == FORBIDDEN
        ? message + "; grant the RBAC permission to read it"
        : message;
  }

  private String describe(NoResponse unanswered) {
    return "the API server is unreachable: " + mapper.failure(unanswered.cause()).message();
  }
}
