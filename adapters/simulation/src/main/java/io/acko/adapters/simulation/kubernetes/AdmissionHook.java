package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.json.JsonObject;
import java.util.Optional;

/** Judges what is about to be stored, as an admission webhook or the schema would. */
public interface AdmissionHook {

  /** The refusal, such as 422 for a value that the schema does not allow; none lets it pass. */
  Optional<WriteResponse.Rejected> review(StoreWriter by, ObjectKey key, JsonObject next);
}
