package io.acko.domain.pod.conf;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.observation.ConfigHash;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.state.storage.EarlierConfigurations;
import java.util.Optional;
import java.util.function.Function;

/**
 * The file of the ConfigMap from which a pod makes its own configuration.
 *
 * @param seal the file's {@link ConfigHash#seal}, or empty if the ConfigMap has none
 * @param isEarlier whether it is one of the {@link StartupFiles#EARLIER_CONFIGURATIONS}
 */
public record SourceConf(String text, String seal, boolean isEarlier) {
  /**
   * Selects a pod's file. While an edit gives the pods other storage, a pod keeps the configuration
   * whose storage holds its records. Only the operator's own restart replaces that storage.
   *
   * @param entry returns the entry of the ConfigMap with a key
   * @return empty if the ConfigMap has no {@code aerospike.conf}
   */
  public static Optional<SourceConf> of(String pod, Function<String, Optional<String>> entry) {
    String seal = entry.apply(ConfigHash.KEY).orElse("").strip();
    return entry
        .apply(PersistedKey.AEROSPIKE_CONF.key())
        .map(
            text -> earlier(pod, entry).orElse(new SourceConf(text, seal, /* isEarlier= */ false)));
  }

  private static Optional<SourceConf> earlier(
      String pod, Function<String, Optional<String>> entry) {
    String prefix = pod + " " + EarlierConfigurations.KEEP + " ";
    return entry.apply(StartupFiles.EARLIER_CONFIGURATIONS).stream()
        .flatMap(String::lines)
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()))
        .flatMap(
            seal ->
                entry.apply(StartupFiles.earlierConfiguration(hashIn(seal))).stream()
                    .map(text -> new SourceConf(text, seal, /* isEarlier= */ true)))
        .reduce((_, last) -> last);
  }

  /**
   * Returns the hash that the pod reports, which is empty without a seal. A manually edited file
   * reports its own digest, which matches no spec.
   */
  public String hash() {
    String digest = JsonDigest.of(text);
    return seal.isEmpty() || seal.endsWith(" " + digest) ? hashIn(seal) : digest;
  }

  private static String hashIn(String seal) {
    return seal.split(" ", 2)[0];
  }
}
