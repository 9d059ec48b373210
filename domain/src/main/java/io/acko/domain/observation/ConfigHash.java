package io.acko.domain.observation;

import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectNames;
import java.util.Optional;
import java.util.function.Function;

/**
 * Which configuration a pod has. Its annotation says what it was made for; but it copies its file
 * later, from a ConfigMap that may be newer by then, or older in its kubelet's cache (ADR 0046).
 */
public final class ConfigHash {
  /** The key of a ConfigMap under which the {@link #seal} of its file stands. */
  public static final String KEY = "config-hash";

  static final char AND = '+';

  private ConfigHash() {}

  /** The hash of a wish, and the digest of the file that was made of it. */
  public static String seal(String hash, String file) {
    return hash + " " + JsonDigest.of(file);
  }

  /**
   * What an init container says of the data of a ConfigMap: the hash of the wish, or the file's own
   * digest if somebody has edited it; nothing without a seal.
   */
  public static String in(JsonObject data) {
    String digest = JsonDigest.of(data.text("aerospike.conf").orElse(""));
    return data.text(KEY)
        .map(seal -> seal.endsWith(" " + digest) ? seal.substring(0, seal.indexOf(' ')) : digest)
        .orElse("");
  }

  /**
   * The hash of a pod; where the two differ both, which is that of no wish.
   *
   * @param copied what its init container said of the file; empty if it said nothing
   */
  public static String of(String madeFor, String copied) {
    return copied.isEmpty() || copied.equals(madeFor) ? madeFor : madeFor + AND + copied;
  }

  /** The same by a pod's annotations; what was changed while it ran is newer than its file. */
  public static String of(Function<String, Optional<String>> annotation, String copied) {
    boolean changed = annotation.apply(ObjectNames.CHANGED_IN).isPresent();
    return of(annotation.apply(ObjectNames.CONFIG_HASH).orElse(""), changed ? "" : copied);
  }
}
