package io.acko.domain.pod.conf;

import io.acko.domain.observation.StartupFiles;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The addresses and ports that a server advertises to its clients. The operator writes them into an
 * annotation of the pod. It also records them in the ConfigMap, so that a pod can start while the
 * operator is stopped.
 *
 * @param pairs each as {@code PLACEHOLDER=value}
 */
public record AccessAddresses(List<String> pairs) {
  /** Where the init container mounts the annotation, if its pod template expects addresses. */
  public static final String DIRECTORY = "/advertised";

  public static final String FILE = DIRECTORY + "/addresses";

  private static final String NAME = "MY_(ALTERNATE_)?ACCESS_(ADDRESS|PORT)";
  private static final Pattern PLACEHOLDER = Placeholders.wholeWord(NAME);
  private static final Pattern PAIR = Pattern.compile(NAME + "=[0-9A-Za-z.:-]+");

  /**
   * Others can annotate the pod too. Any other pair could replace any part of the configuration.
   */
  public AccessAddresses {
    pairs = pairs.stream().filter(PAIR.asMatchPredicate()).toList();
  }

  /** Reads the first line of the annotation. */
  public static AccessAddresses parse(String annotation) {
    return new AccessAddresses(words(annotation.lines().findFirst().orElse("")));
  }

  /**
   * Returns the addresses that the ConfigMap records for a pod and for its Kubernetes node. A
   * machine that was restarted or replaced under the same name may have another address, so a line
   * with another boot ID is ignored.
   *
   * @param entry returns the entry of the ConfigMap with a key
   */
  public static AccessAddresses recorded(
      PodEnvironment pod, Function<String, Optional<String>> entry) {
    Stream<List<String>> ofPod = lines(entry.apply(StartupFiles.POD_ADDRESSES), pod.podName());
    Stream<List<String>> ofNode =
        lines(entry.apply(StartupFiles.NODE_ADDRESSES), pod.nodeName())
            .filter(words -> words.get(1).equals("-") || words.get(1).equals(pod.bootId()));
    return new AccessAddresses(Stream.concat(ofPod, ofNode).flatMap(List::stream).toList());
  }

  private static Stream<List<String>> lines(Optional<String> file, String name) {
    return file.stream()
        .flatMap(String::lines)
        .map(AccessAddresses::words)
        .filter(words -> words.size() > 1 && words.getFirst().equals(name));
  }

  private static List<String> words(String line) {
    return List.of(line.strip().split("\\s+", -1));
  }

  /**
   * Returns the addresses to use now. The recorded ones may be older than the annotation, so they
   * are used only if the operator does not respond.
   *
   * @param annotation the text of the {@link #FILE}, which is empty without an annotation
   * @param waited how long the pod has waited for its addresses
   */
  public static AccessAddresses current(
      String annotation, AccessAddresses recorded, Duration waited) {
    return annotation.isEmpty() && waited.compareTo(StartupFiles.OPERATOR_TIMEOUT) >= 0
        ? recorded
        : parse(annotation);
  }

  /** Returns the first placeholder of an access address that a text still has. */
  static Optional<String> missingIn(String text) {
    return PLACEHOLDER.matcher(text).results().map(MatchResult::group).findFirst();
  }

  String fillIn(String text) {
    String filled = text;
    for (String pair : pairs) {
      String[] nameAndValue = pair.split("=", 2);
      filled = Placeholders.fill(filled, nameAndValue[0], nameAndValue[1]);
    }
    return filled;
  }
}
