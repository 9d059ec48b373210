package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonAnySetter;

/** Schema source for objects whose fields are preserved without validation. */
public interface FreeForm {
  @JsonAnySetter
  void accept(String name, Object value);
}
