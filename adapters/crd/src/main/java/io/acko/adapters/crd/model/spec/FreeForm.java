package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonAnySetter;

/** An object with any fields: shapes the schema of sections that are passed through as they are. */
public interface FreeForm {
  @JsonAnySetter
  void accept(String name, Object value);
}
