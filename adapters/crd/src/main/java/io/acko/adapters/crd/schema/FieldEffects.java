package io.acko.adapters.crd.schema;

import io.acko.domain.json.ApiEnum;
import io.acko.domain.state.topology.PodSpecHash;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The effect of changing each field. {@link PodSpecHash} lists the fields that restart pods. A
 * properties file lists the other effects. Each of its rows applies to a field and to the children
 * of that field.
 */
final class FieldEffects {
  private static final String TABLE = "io.acko.adapters.crd.schema.field-effects";
  private static final String CLUSTER_SPEC = "cluster.spec.";
  private static final ResourceBundle ROWS = ResourceBundle.getBundle(TABLE, Locale.ROOT);

  private FieldEffects() {}

  /**
   * Returns the effect of changing a field. The kind and the path, without list and map markers,
   * form the key in the properties file, such as {@code cluster.spec.size}.
   */
  static ChangeEffect of(String kind, String path) {
    String key = kind + "." + path.replace("[]", "").replace("{}", "");
    if (!ROWS.containsKey(key)
        && key.startsWith(CLUSTER_SPEC)
        && PodSpecHash.restartsPods(key.substring(CLUSTER_SPEC.length()))) {
      return ChangeEffect.RESTART;
    }
    while (!ROWS.containsKey(key)) {
      int end = key.lastIndexOf('.');
      if (end < 0) {
        throw new IllegalStateException("field-effects.properties has no entry for " + path);
      }
      key = key.substring(0, end);
    }
    return ApiEnum.parse(ChangeEffect.values(), ROWS.getString(key).strip())
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "field-effects.properties has an unknown effect for " + path));
  }

  /** Returns the paths listed in the properties file. */
  static SortedSet<String> rows() {
    return new TreeSet<>(ROWS.keySet());
  }
}
