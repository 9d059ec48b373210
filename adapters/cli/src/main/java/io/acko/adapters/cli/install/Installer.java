package io.acko.adapters.cli.install;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/** What the installation commands need from the operator's settings and from other adapters. */
public interface Installer {
  /** Reads the operator's settings from the options of a command and from the environment. */
  Settings settings(CommandSpec command);

  /** Like {@link #settings}, but the webhook is enabled by default. */
  Settings webhookSettings(CommandSpec command);

  /** Returns the operator's alerts as a PrometheusRule manifest. */
  String alerts(String name, String namespace);

  /** Returns the Grafana dashboard as JSON. */
  String dashboard();

  /** Applies the webhook manifests and creates the certificates that are missing. */
  Result installWebhook(CommandSpec command, String manifests);

  /**
   * The settings that appear in manifests.
   *
   * @param name the name prefix of the operator's objects
   * @param namespace where the operator runs
   * @param watchedNamespaces empty for all namespaces
   * @param webhookUrl where the API server reaches the webhook; empty to use a Service
   */
  record Settings(
      String name,
      String namespace,
      List<String> watchedNamespaces,
      int webhookPort,
      Optional<URI> webhookUrl) {}

  /** The outcome of an installation, which succeeded if there are no errors. */
  record Result(List<String> errors, List<String> notes) {}
}
