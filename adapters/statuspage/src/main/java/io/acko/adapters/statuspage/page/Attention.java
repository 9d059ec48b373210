package io.acko.adapters.statuspage.page;

import io.acko.domain.observation.ClusterResource;
import io.acko.domain.status.Headline;
import java.util.Locale;

/** How the page shows the overall state of a cluster, which comes from its {@link Headline}. */
record Attention(Headline.State state) {
  /**
   * Returns the state to show. A healthy cluster is shown as updating if it is being deleted, or if
   * its status describes an earlier spec.
   */
  static Attention of(ClusterResource resource) {
    Headline.State state = Headline.of(resource.status()).state();
    boolean changing =
        resource.deleting() || resource.status().observedGeneration() != resource.generation();
    return new Attention(
        changing && state == Headline.State.HEALTHY ? Headline.State.UPDATING : state);
  }

  String text() {
    return state.text();
  }

  /** Distinguishes the states for users who cannot see the colors. */
  String symbol() {
    return switch (state) {
      case FAILED -> "✕";
      case DEGRADED -> "!";
      case UPDATING -> "…";
      case PAUSED, HIBERNATED -> "Ⅱ";
      case HEALTHY -> "✓";
    };
  }

  String cssClass() {
    return "is-" + state.name().toLowerCase(Locale.ROOT);
  }
}
