package io.acko.architecture;

import java.util.Set;

/**
 * What is not there yet, so that a rule about it has nothing to judge or cannot hold.
 *
 * <p>Rules compare these sets with what they find and want them equal: an entry that has become
 * false fails the build as surely as a new gap does. An empty set is the aim.
 */
final class NotYet {
  static final String TAKE_OFF =
      "gaps; what is no gap any more is to be taken off the list in NotYet";

  /** Public types of adapters that bootstrap needs beside their modules. */
  static final Set<String> PUBLIC_BESIDE_A_MODULE =
      Set.of(
          "io.acko.adapters.kubernetes.ClusterWatch",
          "io.acko.adapters.kubernetes.DirtyListener",
          "io.acko.adapters.kubernetes.KubernetesSession",
          "io.acko.adapters.kubernetes.KubernetesSettings",
          "io.acko.adapters.kubernetes.LeaseCampaign",
          "io.acko.adapters.kubernetes.RequestTally",
          "io.acko.adapters.kubernetes.WebhookInstaller",
          "io.acko.adapters.observability.ApiRequests",
          "io.acko.adapters.observability.HealthCheck",
          "io.acko.adapters.observability.PassQueue",
          "io.acko.adapters.statuspage.http.ShownPage",
          "io.acko.adapters.observability.TelemetryEndpoint",
          "io.acko.adapters.observability.WatchAges",
          "io.acko.adapters.observability.WatchFiles",
          "io.acko.adapters.webhook.WebhookKeys",
          "io.acko.adapters.webhook.WebhookServer",
          "io.acko.adapters.webhook.WebhookSettings");

  /** Ports whose contract does not run on both a real and a simulated adapter. */
  static final Set<String> PORTS_WITHOUT_A_CONTRACT =
      Set.of(
          "CertificateJournal",
          "Execution",
          "Leadership",
          "PassJournal",
          "TemplateCatalog",
          "Timekeeper");

  private NotYet() {}
}
