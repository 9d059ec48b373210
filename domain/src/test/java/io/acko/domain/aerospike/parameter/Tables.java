package io.acko.domain.aerospike.parameter;

import java.util.Map;

/** Builds test tables by overriding rows of the newest parameter table. */
public final class Tables {
  private Tables() {}

  public static ParameterTable newestWith(Map<String, String> rows) {
    return ParameterTable.parse(
        ServerVersion.NEWEST,
        ParameterTableLoader.over(ParameterTableLoader.all().lastEntry().getValue(), rows));
  }
}
