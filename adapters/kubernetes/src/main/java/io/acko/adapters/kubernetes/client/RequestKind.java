package io.acko.adapters.kubernetes.client;

import io.acko.domain.failure.ApiRequest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectKind;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The verb and resource of an API request, for metric labels. It has no object name, to keep
 * cardinality low.
 *
 * @param verb the RBAC verb, or {@code dry-run}
 * @param resource the resource and subresource, such as {@code pods/status}; for other paths the
 *     first segment, such as {@code version}
 */
record RequestKind(String verb, String resource) {

  static RequestKind of(String method, URI uri) {
    List<String> path =
        Arrays.stream(uri.getPath().split("/", -1)).filter(part -> !part.isEmpty()).toList();
    List<String> rest = inNamespace(belowVersion(withoutPrefix(path)));
    if (rest.isEmpty()) {
      return new RequestKind(
          verb(method, uri, /* named= */ true), path.isEmpty() ? "/" : path.getFirst());
    }
    // The remaining segments are resource, object name and subresource: pods/demo-0-0/status.
    boolean named = rest.size() > 1;
    String resource = rest.size() > 2 ? rest.get(0) + "/" + rest.get(2) : rest.getFirst();
    return new RequestKind(verb(method, uri, named), resource);
  }

  /** Strips the path of the server's URL, such as a gateway's {@code /k8s/clusters/NAME}. */
  private static List<String> withoutPrefix(List<String> path) {
    return path.stream().dropWhile(part -> !part.equals("api") && !part.equals("apis")).toList();
  }

  /** Strips {@code /api/v1} or {@code /apis/GROUP/VERSION}. Other paths have no resource. */
  private static List<String> belowVersion(List<String> path) {
    int above =
        switch (path.isEmpty() ? "" : path.getFirst()) {
          case "api" -> 2;
          case "apis" -> 3;
          default -> path.size();
        };
    return path.subList(Math.min(above, path.size()), path.size());
  }

  /** Strips {@code /namespaces/NAME} if a resource follows it. */
  private static List<String> inNamespace(List<String> path) {
    return path.size() > 2 && path.getFirst().equals("namespaces")
        ? path.subList(2, path.size())
        : path;
  }

  private static String verb(String method, URI uri, boolean named) {
    return switch (method) {
      case "GET" -> hasParameter(uri, "watch=true") ? "watch" : named ? "get" : "list";
      case String _ when hasParameter(uri, "dryRun=All") -> "dry-run";
      case "POST" -> "create";
      case "PUT" -> "update";
      case "DELETE" -> named ? "delete" : "deletecollection";
      default -> method.toLowerCase(Locale.ROOT);
    };
  }

  private static boolean hasParameter(URI uri, String parameter) {
    String query = uri.getQuery();
    return query != null && Arrays.asList(query.split("&", -1)).contains(parameter);
  }

  /**
   * Combines this verb and resource with the request body. If the API server rejects the request,
   * the domain uses the result to classify the error.
   */
  ApiRequest with(JsonObject body) {
    String kind =
        Arrays.stream(ObjectKind.values())
            .filter(one -> resource.equals(one.plural()) || resource.startsWith(one.plural() + "/"))
            .map(ObjectKind::kind)
            .findFirst()
            .or(() -> body.text("kind"))
            .orElse(resource);
    if (verb.equals("get") || verb.equals("list")) {
      return ApiRequest.of(ApiRequest.Verb.READ, kind);
    }
    if (verb.equals("delete") || resource.endsWith("/eviction")) {
      return ApiRequest.of(ApiRequest.Verb.DELETE, kind);
    }
    return new ApiRequest(
        resource.endsWith("/status") ? ApiRequest.Verb.WRITE_STATUS : ApiRequest.Verb.WRITE,
        kind,
        body);
  }
}
