package io.acko.domain.aerospike.info;

import io.acko.domain.failure.Reading;

/**
 * What runs.
 *
 * @param edition such as {@code Aerospike Community Edition}
 * @param version such as {@code 8.1.2.0}
 */
public record BuildInfo(
    String edition, String version, String system, String architecture, String revision) {

  static Reading<BuildInfo> read(String text) {
    return InfoFields.read(text, ';').then(BuildInfo::of);
  }

  private static Reading<BuildInfo> of(InfoFields fields) {
    return fields
        .text("edition")
        .then(
            edition ->
                fields
                    .text("version")
                    .map(
                        version ->
                            new BuildInfo(
                                edition,
                                version,
                                told(fields, "os"),
                                told(fields, "arch"),
                                told(fields, "sha"))));
  }

  /** Of no meaning to anybody but readers. */
  private static String told(InfoFields fields, String key) {
    return fields.text(key).known().orElse("");
  }
}
