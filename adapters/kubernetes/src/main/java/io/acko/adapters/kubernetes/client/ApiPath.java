package io.acko.adapters.kubernetes.client;

import io.acko.domain.spec.BackupKey;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.RelativePath;
import io.acko.domain.spec.Uid;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** The URL path of a Kubernetes resource or collection. */
public record ApiPath(String text) {
  /**
   * Replaces an invalid name in a path. No object that the operator uses can have a space in its
   * name.
   */
  private static final String NO_SUCH_NAME = "invalid%20name";

  public static ApiPath of(ClusterKey key) {
    return of(key, new ObjectNames(key).self());
  }

  /** Returns the path of an object in the cluster's namespace. */
  public static ApiPath of(ClusterKey key, ObjectRef ref) {
    return collection(key.namespace(), ref.kind().apiVersion(), ref.kind().plural())
        .below(ref.name());
  }

  public static ApiPath of(BackupKey key) {
    return collection(key.namespace(), key.kind()).below(key.name());
  }

  public static ApiPath pod(ClusterKey key, String name) {
    return of(key, new ObjectRef(ObjectKind.POD, name));
  }

  public static ApiPath collection(String namespace, String apiVersion, String plural) {
    return new ApiPath(root(apiVersion) + "/namespaces/" + segment(namespace) + "/" + plural);
  }

  public static ApiPath collection(String namespace, BackupKind kind) {
    return collection(namespace, BackupKind.API_VERSION, kind.plural());
  }

  public static ApiPath inAllNamespaces(ObjectKind kind) {
    return new ApiPath(root(kind.apiVersion()) + "/" + kind.plural());
  }

  /** Returns the path of the Events about one object. */
  public static ApiPath events(String namespace, Uid object) {
    return collection(namespace, "v1", "events")
        .with("fieldSelector", "involvedObject.uid=" + object.text());
  }

  /** Returns the path of a cluster-scoped object. */
  public static ApiPath clusterScoped(String apiVersion, String plural, String name) {
    return new ApiPath(root(apiVersion) + "/" + plural).below(name);
  }

  /** The core API group has its own prefix. */
  private static String root(String apiVersion) {
    return (apiVersion.contains("/") ? "/apis/" : "/api/") + apiVersion;
  }

  public ApiPath below(String part) {
    return new ApiPath(text + "/" + segment(part));
  }

  public ApiPath with(String parameter, String value) {
    return new ApiPath(text + (text.contains("?") ? "&" : "?") + parameter + "=" + encoded(value));
  }

  /**
   * Returns an object name as a path segment. An invalid name is replaced with {@link
   * #NO_SUCH_NAME}, so that the request finds no object. URL encoding is not enough: the API server
   * decodes a slash before it routes a request, and an empty name would address the whole
   * collection.
   */
  private static String segment(String name) {
    return RelativePath.isSegment(name) ? encoded(name) : NO_SUCH_NAME;
  }

  private static String encoded(String part) {
    return URLEncoder.encode(part, StandardCharsets.UTF_8);
  }
}
