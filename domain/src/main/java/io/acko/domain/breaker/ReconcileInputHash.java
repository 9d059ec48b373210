package io.acko.domain.breaker;

import io.acko.domain.api.PublicApi;
import io.acko.domain.json.JsonDigest;

/**
 * A hash of the inputs whose change resets the circuit breaker: the UID, the generation, the
 * referenced template and the operator version.
 *
 * <p>It excludes the resourceVersion and everything that the operator writes. Otherwise the status
 * write that reports an open breaker would close the breaker.
 */
@PublicApi(only = "of")
public record ReconcileInputHash(String text) {

  /** No input has failed. */
  public static final ReconcileInputHash NONE = new ReconcileInputHash("");

  /**
   * Returns the input of a resource. Equal arguments give an equal input.
   *
   * @param uid the resource's {@code metadata.uid}
   * @param generation its {@code metadata.generation}, which rises with each change of the spec
   * @param references any text that changes when the referenced template changes; empty without a
   *     template
   * @param version the version of the operator
   */
  public static ReconcileInputHash of(
      String uid, long generation, String references, String version) {
    return new ReconcileInputHash(
        JsonDigest.of(uid + '\n' + generation + '\n' + references + '\n' + version));
  }

  /**
   * Returns a variant of this hash that marks a scheduled reset. After an operator upgrade, an open
   * breaker stores this variant while it waits for its first attempt with the new version.
   */
  public ReconcileInputHash scheduled() {
    return new ReconcileInputHash(JsonDigest.of(text + "\nscheduled"));
  }
}
