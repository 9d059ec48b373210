package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.json.JsonObject;
import java.util.Optional;

/** Validates an object before it is stored, like an admission webhook or a CRD schema. */
public interface AdmissionHook {

  /** Returns the rejection, or empty to admit the object. */
  Optional<WriteResponse.Rejected> review(StoreWriter by, ObjectKey key, JsonObject next);
}
