package io.acko.adapters.webhook;

import io.acko.adapters.webhook.certificate.SubjectAltNames;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of the admission webhook.
 *
 * @param certificates the source of the TLS certificates
 * @param port the listening port; 0 for any free port
 * @param service the name of the webhook's Service
 * @param namespace the namespace of the Service
 * @param url the webhook's URL, if the API server does not reach it through a Service
 */
public record WebhookSettings(
    Certificates certificates, int port, String service, String namespace, Optional<URI> url) {

  /** The interval between certificate reloads. */
  static final Duration INTERVAL = Duration.ofSeconds(10);

  /** The source of the TLS certificates. */
  public sealed interface Certificates {}

  /** The webhook is disabled. */
  public record Off() implements Certificates {}

  /** The operator issues and rotates the certificates. */
  public record SelfManaged() implements Certificates {}

  /**
   * An external issuer provides {@code tls.crt}, {@code tls.key} and {@code ca.crt} in a directory.
   */
  public record External(Path directory) implements Certificates {}

  SubjectAltNames names() {
    SubjectAltNames names = SubjectAltNames.ofService(service, namespace);
    return url.map(URI::getHost).map(names::and).orElse(names);
  }
}
