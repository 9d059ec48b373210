package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonAnySetter;

/**
 * Marks a CRD field that accepts any object. With {@code @SchemaFrom(type = FreeForm.class)}, the
 * generated schema makes the API server keep all fields of that object without validating them.
 */
public interface FreeForm {
  @JsonAnySetter
  void accept(String name, Object value);
}
