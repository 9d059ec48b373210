package io.acko.domain.pod.conf;

import io.acko.domain.pod.PodPaths;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The configuration of a pod's own server. It is complete when it lacks no access address.
 *
 * @param text the content of {@link PodPaths#OWN_CONF}
 * @param hash the {@link SourceConf#hash} of the file from which it was made
 * @param report the termination message of the init container, which the operator reads from the
 *     pod's status: the hash, and the access addresses that the pod was given
 */
public record OwnConf(String text, String hash, String report) {
  /** The time between two readings of a ConfigMap or an annotation that the pod waits for. */
  public static final Duration PAUSE = Duration.ofSeconds(2);

  /** Fills in everything but the access addresses. */
  public static OwnConf of(SourceConf source, PodEnvironment pod) {
    String text = VersionedSettings.addTo(source.text().replaceFirst("\n+\\z", ""), pod);
    String hash = source.hash();
    return new OwnConf(pod.fillIn(text) + "\n", hash, hash);
  }

  /** Returns the placeholder of an access address that the server still needs. */
  public Optional<String> missingAddress() {
    return AccessAddresses.missingIn(text);
  }

  /** Fills in access addresses. A complete configuration neither uses nor reports them. */
  public OwnConf with(AccessAddresses addresses) {
    if (missingAddress().isEmpty()) {
      return this;
    }
    String pairs = addresses.pairs().stream().map(pair -> " " + pair).collect(Collectors.joining());
    return new OwnConf(addresses.fillIn(text), hash, report + pairs);
  }
}
