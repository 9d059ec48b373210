package io.acko.domain.pod.witness;

import io.acko.domain.observation.RestartWitness;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The text that a pod keeps with the first file or device of a namespace. It has one of three
 * forms:
 *
 * <ul>
 *   <li>A {@link RestartWitness}: the cluster was stable with this pod, and had these members.
 *   <li>{@code POD KEY}: the pod may have got other records since the cluster with that key. No
 *       witness of that cluster is true any more, and that includes the operator's.
 *   <li>{@code POD KEY late-deletes}: the pod may have the only copy of a record, in any cluster.
 * </ul>
 *
 * @param text without the last line ending; empty if there is no witness
 */
public record StoredWitness(String text) {
  public static final StoredWitness NONE = new StoredWitness("");

  /**
   * Where a raw device has its witness: in the last 4 KiB of its header. A server does not use
   * them, and clears them at its start ({@code drv_ssd.c}).
   */
  public static final long DEVICE_OFFSET = 2047 * 4096L;

  /** The rest of that page is for the mark of an unwatched server. */
  public static final int DEVICE_LENGTH = 3584;

  private static final String LATE_DELETES = " late-deletes";
  private static final Pattern BEGINNING = Pattern.compile("[^ ]+ ([0-9A-F]+)( [0-9])?");

  /**
   * Reads the content of a file or of a device's page, up to its first zero byte. A power failure
   * can leave zeros in place of the text of a file, which then counts as empty.
   */
  public static StoredWitness read(String content) {
    String text = content.split("\0", 2)[0];
    return new StoredWitness(text.endsWith("\n") ? text.substring(0, text.length() - 1) : text);
  }

  public static StoredWitness of(RestartWitness witness) {
    return read(witness.text());
  }

  /** Returns the form that ends every witness of a cluster. */
  public static StoredWitness ending(String pod, String clusterKey) {
    return new StoredWitness(pod + " " + clusterKey);
  }

  public static StoredWitness ofLateDeletes(String pod, String clusterKey) {
    return new StoredWitness(pod + " " + clusterKey + LATE_DELETES);
  }

  public boolean isAbsent() {
    return text.isEmpty();
  }

  public boolean notesLateDeletes() {
    return text.endsWith(LATE_DELETES);
  }

  public Optional<String> clusterKey() {
    return beginning().map(match -> match.group(1));
  }

  /** Returns whether it begins like a {@link RestartWitness}. The rest may be damaged. */
  public boolean listsMembers() {
    return beginning().map(match -> match.group(2)).isPresent();
  }

  /** Returns the members, unless the text is damaged or has another form. */
  public Optional<RestartWitness> members() {
    return RestartWitness.parse(text + "\n");
  }

  private Optional<Matcher> beginning() {
    return Optional.of(BEGINNING.matcher(text)).filter(Matcher::lookingAt);
  }
}
