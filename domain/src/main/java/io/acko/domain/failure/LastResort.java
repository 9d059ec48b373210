package io.acko.domain.failure;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A way out of a problem that can lose data or that skips a safety check, such as deleting a PVC.
 *
 * <p>Advice is composed as text by many checks, and is stored as text in the status. A last resort
 * is therefore a marked part of that text: see {@link #text}. Conditions, events and the headline
 * omit the marked parts, so that the first thing a user reads in an incident is safe to do. {@code
 * status.problems} keeps them, and {@code acko status} prints them last.
 *
 * @param step when to take this way and what to do, as a clause without a full stop
 * @param cost what the user loses or risks, as a clause without square brackets
 */
public record LastResort(String step, String cost) {
  /** Switches off the preflight after a failure that may be unrelated to the change. */
  public static final LastResort SKIP_PREFLIGHT =
      new LastResort(
          "if you know that a database pod can start, set spec.lifecycle.preflight to false",
          "changes are applied untested, and a restarted pod stays down if it cannot start");

  /** The cost of giving up a pod or its storage. */
  public static final String LOSES_ONLY_COPIES =
      "you give up every record of which no other pod has a current copy";

  private static final Pattern MARKED = Pattern.compile(" \\[Last resort: (.*?); cost: (.*?)]");

  /** Returns the marked text, which starts with a space and can follow any clause of a message. */
  public String text() {
    return " [Last resort: " + step + "; cost: " + cost + "]";
  }

  /** Returns the {@link #text} of a last resort. */
  public static String offer(String step, String cost) {
    return new LastResort(step, cost).text();
  }

  /** Returns the different last resorts in a text, in their order. */
  public static List<LastResort> in(String text) {
    return MARKED
        .matcher(text)
        .results()
        .map(match -> new LastResort(match.group(1), match.group(2)))
        .distinct()
        .toList();
  }

  /** Returns only the marked parts of a text, each of them once. */
  public static String textsIn(String text) {
    return in(text).stream().map(LastResort::text).collect(Collectors.joining());
  }

  /** Returns the text without its last resorts. */
  public static String omit(String text) {
    return MARKED.matcher(text).replaceAll("");
  }

  /** Like {@link #omit}, but says where to find the last resorts if the text had any. */
  public static String refer(String text) {
    String safe = omit(text);
    return safe.equals(text) ? text : safe + "; acko status lists other ways out";
  }

  /**
   * Prepares untrusted text for a message, such as a container's log or a webhook's answer. The
   * text could otherwise pose as a last resort of the operator, or hide a part of the message.
   */
  public static String disarm(String untrusted) {
    return untrusted.replace("[Last resort", "[last resort");
  }
}
