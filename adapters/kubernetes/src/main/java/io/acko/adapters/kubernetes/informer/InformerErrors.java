package io.acko.adapters.kubernetes.informer;

import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ExceptionHandler;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the last error of an informer, and logs each new error as a single sentence. */
final class InformerErrors implements ExceptionHandler {

  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;
  private static final Logger LOG = LoggerFactory.getLogger(InformerErrors.class);

  private final String resource;
  private final String scope;
  private volatile @Nullable String last;
  private volatile boolean forbidden;

  /**
   * Creates a handler.
   *
   * @param namespace empty for all namespaces
   */
  InformerErrors(String plural, String apiVersion, Optional<String> namespace) {
    int slash = apiVersion.indexOf('/');
    this.resource = slash < 0 ? plural : plural + "." + apiVersion.substring(0, slash);
    this.scope = namespace.map(name -> " in the namespace " + name).orElse("");
  }

  /** Always retries. By default, an informer stops if the API server is down at startup. */
  @Override
  public boolean retryAfterException(boolean started, Throwable failure) {
    int code = code(failure);
    forbidden |= code == FORBIDDEN;
    String message =
        switch (code) {
          case NOT_FOUND ->
              "The CRD "
                  + resource
                  + " is not installed; run: acko crds | kubectl apply --server-side -f -";
          case FORBIDDEN ->
              "The operator may not list and watch "
                  + resource
                  + scope
                  + "; apply the roles that acko rbac prints";
          default ->
              "The operator cannot list "
                  + resource
                  + scope
                  + ": "
                  + KubernetesFailureMapper.describe(failure);
        };
    if (!message.equals(last)) {
      LOG.warn("{}", message);
    }
    last = message;
    return true;
  }

  Optional<String> last() {
    return Optional.ofNullable(last);
  }

  /**
   * Returns whether listing was forbidden and has not worked since, as after a namespace and its
   * RoleBinding were deleted.
   */
  boolean isForbidden() {
    return forbidden;
  }

  /** Records that the informer works again. fabric8 reports only failures to this handler. */
  void recovered() {
    forbidden = false;
  }

  private static int code(Throwable failure) {
    Throwable cause = failure.getCause();
    if (failure instanceof KubernetesClientException error && error.getCode() > 0) {
      return error.getCode();
    }
    return cause == null ? 0 : code(cause);
  }
}
