package io.acko.application.port.kubernetes;

import io.acko.domain.api.Provisional;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;

/** Looks up AerospikeClusterTemplates by name. */
@Provisional
public interface TemplateRepository {

  /** Returns the complete template, or an unknown result if it cannot be read yet. Never throws. */
  ReadResult<JsonObject> template(String name);
}
