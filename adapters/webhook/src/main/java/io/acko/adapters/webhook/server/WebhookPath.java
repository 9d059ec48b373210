package io.acko.adapters.webhook.server;

import io.acko.domain.admission.rules.ValidatedResourceKind;
import java.util.Locale;

/**
 * A webhook endpoint. The paths are the same as the Go operator's, so its webhook configurations
 * keep working.
 */
record WebhookPath(Task task, ValidatedResourceKind kind) {

  /** The type of webhook. */
  enum Task {
    /** Applies defaults. */
    MUTATE,
    /** Allows or denies the request. */
    VALIDATE
  }

  /** Returns the path, such as {@code /validate-acko-io-v1alpha1-aerospikecluster}. */
  String path() {
    return "/"
        + task.name().toLowerCase(Locale.ROOT)
        + "-acko-io-v1alpha1-"
        + kind.text().toLowerCase(Locale.ROOT);
  }
}
