package io.acko.adapters.testkit.controlplane;

import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import java.time.Instant;

/**
 * One request in the audit log. Absent fields are empty, and {@code user} is the impersonated user
 * if there is one. A watch is logged when it ends.
 */
public record AuditEntry(
    String verb,
    String apiGroup,
    String resource,
    String subresource,
    String namespace,
    String name,
    String user,
    String userAgent,
    boolean dryRun,
    int responseCode,
    Instant at) {

  /** Returns whether the request could have changed an object. */
  public boolean isWrite() {
    return switch (verb) {
      case "create", "update", "patch", "delete", "deletecollection" -> !dryRun;
      default -> false;
    };
  }

  /** Returns whether the request evicted or deleted a database pod. */
  public boolean isPodRemoval() {
    boolean evicts = subresource.equals("eviction");
    boolean deletes = resource.equals("pods") && subresource.isEmpty() && verb.equals("delete");
    return (evicts || deletes) && responseCode < 300 && !isAboutPreflightPod();
  }

  /** Returns whether the request tried to remove any object but one of the operator's test pods. */
  public boolean isRemoval() {
    return isPodRemoval() || (verb.startsWith("delete") && !isAboutPreflightPod());
  }

  private boolean isAboutPreflightPod() {
    return resource.equals("pods")
        && ObjectNames.isPreflightPod(new ObjectRef(ObjectKind.POD, name));
  }
}
