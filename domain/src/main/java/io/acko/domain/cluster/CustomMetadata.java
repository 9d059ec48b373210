package io.acko.domain.cluster;

import io.acko.domain.document.MapValue;
import io.acko.domain.document.Table;
import java.util.SortedMap;

/** Labels and annotations that the user adds to an object that the operator creates. */
public record CustomMetadata(SortedMap<String, String> labels, MapValue annotations) {

  /** No labels and no annotations. */
  public static final CustomMetadata NONE = read(MapValue.EMPTY);

  public CustomMetadata {
    labels = Table.copyOf(labels);
  }

  static CustomMetadata read(MapValue metadata) {
    return new CustomMetadata(metadata.map("labels").texts(), metadata.map("annotations"));
  }
}
