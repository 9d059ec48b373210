package io.acko.domain.aerospike.info;

import io.acko.domain.failure.Reading;

/**
 * The response to the {@code release} info command.
 *
 * @param edition such as {@code Aerospike Community Edition}
 * @param version such as {@code 8.1.2.0}
 */
public record BuildInfo(
    String edition, String version, String system, String architecture, String revision) {

  static Reading<BuildInfo> read(String text) {
    return InfoFields.read(text, ';').flatMap(BuildInfo::of);
  }

  private static Reading<BuildInfo> of(InfoFields fields) {
    return fields
        .text("edition")
        .flatMap(
            edition ->
                fields
                    .text("version")
                    .map(
                        version ->
                            new BuildInfo(
                                edition,
                                version,
                                optional(fields, "os"),
                                optional(fields, "arch"),
                                optional(fields, "sha"))));
  }

  private static String optional(InfoFields fields, String key) {
    return fields.text(key).known().orElse("");
  }
}
