package io.acko.adapters.testkit.kubelet;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

/** The field manager of the simulated kubelet. */
public final class FieldOwner {

  /** Field manager and user agent. */
  public static final String NAME = "simulated-kubelet";

  private FieldOwner() {}

  /**
   * Returns the options of a forced server-side apply, because the kubelet owns the fields that it
   * writes.
   */
  static PatchContext apply() {
    return new PatchContext.Builder()
        .withPatchType(PatchType.SERVER_SIDE_APPLY)
        .withFieldManager(NAME)
        .withForce(true)
        .build();
  }
}
