package io.acko.application.port.kubernetes;

import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;

/** Knows the templates, from a cache. */
public interface TemplateRepository {

  /**
   * The whole object of a template, or nothing if there is none of that name; unknown while the
   * cache cannot tell. Never throws.
   */
  ReadResult<JsonObject> template(String name);
}
