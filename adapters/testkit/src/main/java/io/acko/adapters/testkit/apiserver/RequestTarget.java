package io.acko.adapters.testkit.apiserver;

import io.acko.adapters.simulation.kubernetes.ObjectKey;
import java.util.List;
import java.util.Optional;

/**
 * A parsed request path.
 *
 * @param namespace empty for all namespaces or a cluster-scoped resource
 * @param name empty for a collection
 * @param below the subresource, or empty
 */
record RequestTarget(Resource resource, String namespace, String name, String below) {

  /** Parses a path. Returns empty for an unknown resource. */
  static Optional<RequestTarget> of(List<String> path) {
    // A path starts with /api/VERSION for the core group, or else with /apis/GROUP/VERSION. The
    // rest is [namespaces/NAMESPACE/]PLURAL[/NAME[/SUBRESOURCE]].
    boolean old = !path.isEmpty() && path.getFirst().equals("api");
    int head = old ? 2 : 3;
    if (path.size() <= head) {
      return Optional.empty();
    }
    String apiVersion = old ? path.get(1) : path.get(1) + "/" + path.get(2);
    List<String> rest = path.subList(head, path.size());
    boolean inside = rest.size() > 2 && rest.getFirst().equals("namespaces");
    List<String> own = inside ? rest.subList(2, rest.size()) : rest;
    return Resource.find(apiVersion, own.getFirst())
        .map(
            resource ->
                new RequestTarget(resource, inside ? rest.get(1) : "", part(own, 1), part(own, 2)));
  }

  private static String part(List<String> parts, int index) {
    return parts.size() > index ? parts.get(index) : "";
  }

  ObjectKey key() {
    return named(name);
  }

  ObjectKey named(String other) {
    return new ObjectKey(resource.kind(), namespace, other);
  }

  boolean isOfObject() {
    return !name.isEmpty();
  }
}
