package io.acko.application.plan;

import java.util.List;

/**
 * What becomes of one pod in the end.
 *
 * @param why one clause for each reason
 */
public record PodImpact(String pod, int rack, Action fate, List<String> why) {
  public PodImpact {
    why = List.copyOf(why);
  }

  /** From the mildest to the hardest. */
  public enum Action {
    /** Nothing happens to it. */
    STAYS,
    /** It does not exist yet. */
    MADE,
    /** Its server takes another value while it runs. */
    LIVE,
    /** It stops with all others, and comes back with its claims. */
    SLEEPS,
    /** It has to be made again to have what is wanted. */
    RESTART,
    /** It goes, and its copies of the data with it. */
    REMOVED
  }
}
