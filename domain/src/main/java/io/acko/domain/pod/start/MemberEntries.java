package io.acko.domain.pod.start;

import io.acko.domain.observation.StartupFiles;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The entries of a pod's ConfigMap that describe the members, which are the pods that hold records.
 *
 * @param members the lines of {@link StartupFiles#MEMBERS}, or empty if that entry is missing
 * @param requiredText the text of {@link StartupFiles#REQUIRED_MEMBERS}; "" if it is missing
 * @param minimumText the text of {@link StartupFiles#MIN_CLUSTER_SIZE}; "" if it is missing
 * @param dataPaths the lines of {@link StartupFiles#MEMBERS_HAVE_DATA}
 */
public record MemberEntries(
    Optional<List<String>> members,
    String requiredText,
    String minimumText,
    List<String> dataPaths) {
  private static final Pattern COUNT = Pattern.compile("[1-9]");

  public MemberEntries {
    members = members.map(List::copyOf);
    dataPaths = List.copyOf(dataPaths);
  }

  /**
   * @param entry returns the text of the ConfigMap entry with a given key
   */
  public static MemberEntries of(Function<String, Optional<String>> entry) {
    return new MemberEntries(
        entry.apply(StartupFiles.MEMBERS).map(MemberEntries::linesOf),
        entry.apply(StartupFiles.REQUIRED_MEMBERS).orElse(""),
        entry.apply(StartupFiles.MIN_CLUSTER_SIZE).orElse(""),
        linesOf(entry.apply(StartupFiles.MEMBERS_HAVE_DATA).orElse("")));
  }

  /** Returns the lines of an entry or a note that are not blank. */
  public static List<String> linesOf(String text) {
    return text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
  }

  /** Returns the number in a text, if that is a single digit from 1 to 9. */
  static Optional<Integer> count(String text) {
    return Optional.of(text.strip()).filter(COUNT.asMatchPredicate()).map(Integer::valueOf);
  }

  /** Returns the name of the pod in a DNS name of the form {@code POD.SERVICE...}. */
  public static String podOf(String host) {
    return host.split("\\.", 2)[0];
  }

  /** Returns how many members must run, so that every stored record has a running copy. */
  public Optional<Integer> required() {
    return count(requiredText);
  }

  /** Returns the {@code min-cluster-size} of a member that has its records. */
  public Optional<Integer> minimum() {
    return count(minimumText);
  }

  public boolean lists(String pod) {
    return members.orElse(List.of()).stream().anyMatch(member -> podOf(member).equals(pod));
  }

  /** Returns {@code HOST/PORT} of the heartbeat of each member but the given pod. */
  List<String> othersThan(String pod) {
    return members.orElse(List.of()).stream().filter(member -> !podOf(member).equals(pod)).toList();
  }
}
