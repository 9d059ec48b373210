package io.acko.domain.spec;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.json.JsonObject;
import java.util.SortedMap;

/** Labels and annotations that the user adds to an object that the operator creates. */
public record CustomMetadata(SortedMap<String, String> labels, JsonObject annotations) {

  /** No labels and no annotations. */
  public static final CustomMetadata NONE = read(JsonObject.EMPTY);

  public CustomMetadata {
    labels = ImmutableSortedMap.copyOf(labels);
  }

  public static CustomMetadata read(JsonObject metadata) {
    return new CustomMetadata(metadata.map("labels").texts(), metadata.map("annotations"));
  }
}
