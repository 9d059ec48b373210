package io.acko.domain.observation;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectNames;
import java.util.Optional;
import java.util.function.Function;

/**
 * Determines which Aerospike configuration a pod really runs with (ADR 0021).
 *
 * <p>A pod gets the hash of its configuration as an annotation, from the pod template. Its init
 * container copies the configuration file later, from the ConfigMap. By then the ConfigMap may have
 * changed, or the kubelet may still have an older version in its cache. The init container
 * therefore reports the hash of the file that it copied, and this class compares the two hashes.
 */
public final class ConfigHash {
  /** The ConfigMap key that holds the {@link #seal}. */
  public static final String KEY = PersistedKey.CONFIG_HASH_ENTRY.key();

  /** Separates the hash of the pod template from the hash of the copied file, if they differ. */
  static final char AND = '+';

  private ConfigHash() {}

  /**
   * Returns the configuration hash followed by the digest of the rendered file. The digest shows
   * later whether the file was edited manually.
   */
  public static String seal(String hash, String file) {
    return hash + " " + JsonDigest.of(file);
  }

  /**
   * Returns the configuration hash of the spec from which a ConfigMap was written, even if the file
   * was edited manually since. The result is empty if the ConfigMap lacks {@link #KEY}.
   */
  public static Optional<String> sealedIn(JsonObject data) {
    return data.text(KEY).map(seal -> seal.split(" ", 2)[0]);
  }

  /**
   * Returns the hash that the init container would report for a ConfigMap. Normally this is the
   * configuration hash. If the file was edited manually, the result is the file's digest. If the
   * ConfigMap lacks {@link #KEY}, the result is the empty string.
   */
  public static String in(JsonObject data) {
    String digest = JsonDigest.of(data.text(PersistedKey.AEROSPIKE_CONF.key()).orElse(""));
    return data.text(KEY)
        .map(seal -> seal.endsWith(" " + digest) ? seal.substring(0, seal.indexOf(' ')) : digest)
        .orElse("");
  }

  /**
   * Returns the hash of a pod. If the pod template and the copied file have different hashes, the
   * result combines both hashes and matches no spec.
   *
   * @param madeFor the hash from the pod template
   * @param copied the hash that the init container reported; empty if it reported no hash
   */
  public static String of(String madeFor, String copied) {
    return copied.isEmpty() || copied.equals(madeFor) ? madeFor : madeFor + AND + copied;
  }

  /**
   * Returns the hash from a pod's annotations. If the pod has {@link AppliedSettings} for the
   * copied file, the operator has recorded what both amount to, and {@code copied} is ignored.
   */
  public static String of(Function<String, Optional<String>> annotation, String copied) {
    String recorded = annotation.apply(ObjectNames.CONFIG_HASH).orElse("");
    if (AppliedSettings.of(annotation, copied).isPresent()) {
      return recorded;
    }
    // The operator may have recorded a combined hash, whose file a reboot has replaced since.
    int end = recorded.indexOf(AND);
    return of(end < 0 ? recorded : recorded.substring(0, end), copied);
  }
}
