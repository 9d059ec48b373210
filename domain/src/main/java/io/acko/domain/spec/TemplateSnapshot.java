package io.acko.domain.spec;

import io.acko.domain.json.JsonObject;
import java.time.Instant;

/**
 * The snapshot of a cluster's template. It is kept in the status, so that editing the template does
 * not change the cluster until the user requests a resync.
 *
 * @param resourceVersion the template's version when the snapshot was taken; informational only
 * @param taken when the snapshot was taken
 * @param synced false once the template has changed or was deleted
 * @param spec the template's spec
 */
public record TemplateSnapshot(
    String name, String resourceVersion, Instant taken, boolean synced, JsonObject spec) {

  /** Returns this snapshot with another value of {@code synced}. */
  public TemplateSnapshot synced(boolean value) {
    return new TemplateSnapshot(name, resourceVersion, taken, value, spec);
  }
}
