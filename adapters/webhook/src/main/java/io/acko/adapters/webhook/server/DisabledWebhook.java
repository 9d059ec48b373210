package io.acko.adapters.webhook.server;

import java.util.Optional;

/** A no-op server, for when the webhook is disabled. */
public final class DisabledWebhook implements WebhookServer {
  @Override
  public void start() {}

  @Override
  public Optional<String> notReadyReason() {
    return Optional.empty();
  }

  @Override
  public void close() {}
}
