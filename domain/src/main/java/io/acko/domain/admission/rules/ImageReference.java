package io.acko.domain.admission.rules;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A parsed image reference. The registry part is ignored, so that its port is not mistaken for a
 * tag and its host name is not mistaken for an Aerospike edition.
 *
 * @param name the last segment of the repository path
 */
record ImageReference(String name, Optional<String> tag, boolean hasDigest) {
  private static final Pattern ENTERPRISE_TAG = Pattern.compile("(ee|ent)-.*");

  /** Parses any text without failing. */
  static ImageReference of(String text) {
    String[] parts = text.split("@", 2);
    String last = parts[0].substring(parts[0].lastIndexOf('/') + 1);
    int colon = last.indexOf(':');
    return colon < 0
        ? new ImageReference(last, Optional.empty(), parts.length > 1)
        : new ImageReference(
            last.substring(0, colon), Optional.of(last.substring(colon + 1)), parts.length > 1);
  }

  boolean isEnterprise() {
    return name.toLowerCase(Locale.ROOT).contains("enterprise")
        || tag.filter(
                text ->
                    ENTERPRISE_TAG.matcher(text.toLowerCase(Locale.ROOT)).matches()
                        || text.toLowerCase(Locale.ROOT).contains("enterprise"))
            .isPresent();
  }

  boolean isFederal() {
    return name.endsWith("aerospike-server-federal")
        || tag.filter(text -> text.matches("fe-\\d+\\.\\d+.*")).isPresent();
  }

  boolean isLatest() {
    return tag.equals(Optional.of("latest"));
  }
}
