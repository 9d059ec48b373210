package io.acko.adapters.kubernetes.client;

import io.acko.adapters.kubernetes.client.ApiResponse.Accepted;
import io.acko.adapters.kubernetes.client.ApiResponse.Rejected;
import io.acko.adapters.kubernetes.client.ApiResponse.Unanswered;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterKey;

/** Asks the API server once and says in words why it did not answer as hoped. */
public final class SingleRequest {
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;

  private final RestClient api;
  private final KubernetesFailureMapper mapper;

  public SingleRequest(RestClient api, KubernetesFailureMapper mapper) {
    this.api = api;
    this.mapper = mapper;
  }

  /** The whole object of a cluster, or nothing if there is none of that name. */
  public ReadResult<JsonObject> cluster(ClusterKey key) {
    return object(ApiPath.of(key), "AerospikeClusters");
  }

  /**
   * A whole object, or nothing if there is none of that name.
   *
   * @param kinds what the API server may not know
   */
  public ReadResult<JsonObject> object(ApiPath path, String kinds) {
    return switch (get(path)) {
      case Accepted(JsonObject body) -> new ReadResult.Found<>(stripped(body));
      case Rejected no when no.code() == NOT_FOUND && namesAnObject(no) ->
          new ReadResult.NotFound<>();
      case Rejected no when no.code() == NOT_FOUND ->
          new ReadResult.Unknown<>(
              "the API server knows no "
                  + kinds
                  + "; install the definitions with: acko crds | kubectl apply --server-side -f -");
      case Rejected no -> new ReadResult.Unknown<>(words(no));
      case Unanswered none -> new ReadResult.Unknown<>(words(none));
    };
  }

  /** A list as it is. */
  public Reading<JsonObject> list(ApiPath path) {
    return switch (get(path)) {
      case Accepted(JsonObject body) -> new Reading.Known<>(body);
      case Rejected no -> new Reading.Unknown<>(words(no));
      case Unanswered none -> new Reading.Unknown<>(words(none));
    };
  }

  /** Reads a list; an optional kind that is not served or is forbidden is not found. */
  public ReadResult<JsonObject> listOfKind(ApiPath path, boolean optional) {
    return switch (get(path)) {
      case Accepted(JsonObject body) -> new ReadResult.Found<>(body);
      case Rejected no when optional && (no.code() == NOT_FOUND || no.code() == FORBIDDEN) ->
          new ReadResult.NotFound<>();
      case Rejected no -> new ReadResult.Unknown<>(words(no));
      case Unanswered none -> new ReadResult.Unknown<>(words(none));
    };
  }

  /** An object without what takes half of it and nobody reads. */
  public static JsonObject stripped(JsonObject object) {
    return object.with("metadata", object.map("metadata").without("managedFields"));
  }

  private ApiResponse get(ApiPath path) {
    try {
      return api.get(path);
    } catch (RuntimeException mistake) {
      return new Unanswered(mistake);
    }
  }

  private static boolean namesAnObject(Rejected no) {
    return no.status().text("details", "name").filter(name -> !name.isEmpty()).isPresent();
  }

  private static String words(Rejected no) {
    String message = no.message();
    return no.code() == FORBIDDEN ? message + "; ask for a role that may read it" : message;
  }

  private String words(Unanswered none) {
    return "the API server does not answer: " + mapper.failure(none.cause()).message();
  }
}
