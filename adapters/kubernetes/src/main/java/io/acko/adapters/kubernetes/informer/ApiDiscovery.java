package io.acko.adapters.kubernetes.informer;

import io.acko.domain.spec.ObjectKind;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks which optional kinds the API server serves.
 *
 * <p>A kind is unserved if its CRD is missing or RBAC forbids listing it. That is not an error, and
 * the kind is checked again periodically. Any other error leaves the state unchanged.
 */
final class ApiDiscovery {
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;
  private static final Logger LOG = LoggerFactory.getLogger(ApiDiscovery.class);

  private final InformerFactory factory;
  private final Map<ObjectKind, Boolean> servedByKind = new ConcurrentHashMap<>();

  ApiDiscovery(InformerFactory factory) {
    this.factory = factory;
  }

  /** Returns whether the kind is always installed, or a check has found it served. */
  boolean isServed(ObjectKind kind) {
    return !kind.mayBeUninstalled() || servedByKind.getOrDefault(kind, false);
  }

  /**
   * Returns whether a check has found the kind unserved. Until the first check of an optional kind
   * has a result, both this method and {@link #isServed} return false.
   */
  boolean isUnserved(ObjectKind kind) {
    return kind.mayBeUninstalled() && !servedByKind.getOrDefault(kind, true);
  }

  Set<ObjectKind> unserved() {
    return Arrays.stream(ObjectKind.values()).filter(this::isUnserved).collect(Collectors.toSet());
  }

  /** Checks a kind, and returns whether the result differs from an earlier one. */
  boolean discover(ObjectKind kind) {
    try {
      factory.listOne(kind);
      return update(kind, /* served= */ true, "served");
    } catch (KubernetesClientException e) {
      if (e.getCode() == NOT_FOUND) {
        return update(kind, /* served= */ false, "ignored, because their CRD is not installed");
      }
      if (e.getCode() == FORBIDDEN) {
        return update(
            kind,
            /* served= */ false,
            "ignored, because the operator may not list them; apply the roles that acko rbac prints");
      }
      LOG.debug("Cannot determine whether {} are served", kind.plural(), e);
      return false;
    }
  }

  private boolean update(ObjectKind kind, boolean served, String state) {
    Boolean before = servedByKind.put(kind, served);
    if (before == null || before != served) {
      LOG.info("{} of {} are {}", kind.plural(), kind.apiVersion(), state);
    }
    return before != null && before != served;
  }
}
