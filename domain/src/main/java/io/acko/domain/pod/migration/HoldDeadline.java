package io.acko.domain.pod.migration;

import io.acko.domain.spec.ObjectNames;
import java.time.Duration;
import java.util.Optional;

/**
 * How long a pod may hold migrations after another pod has left.
 *
 * @param time zero forbids holds, and empty means no deadline
 */
public record HoldDeadline(Optional<Duration> time) {
  /** The name of the file in which the kubelet shows the pod's annotation with the deadline. */
  public static final String FILE_NAME = "seconds";

  public static final String ANNOTATION_FILE =
      ObjectNames.MIGRATION_HOLD_DIRECTORY + "/" + FILE_NAME;

  /**
   * Takes the deadline from the pod's annotation, or from the ConfigMap if the pod has no such
   * annotation. Anything but a number of seconds means no deadline. That includes a file that
   * cannot be read, so an error never ends a hold.
   *
   * @param annotation the text of {@link #ANNOTATION_FILE}, which is blank without the annotation
   * @param entry the text of the ConfigMap's entry
   * @param isEntryLeftOut whether the ConfigMap is mounted and lacks the entry. The operator leaves
   *     the entry out to say 0
   */
  public static HoldDeadline of(
      Optional<String> annotation, Optional<String> entry, boolean isEntryLeftOut) {
    Optional<String> inConfigMap =
        entry.map(HoldDeadline::firstLine).or(() -> Optional.of("0").filter(_ -> isEntryLeftOut));
    return new HoldDeadline(
        annotation
            .map(HoldDeadline::firstLine)
            .flatMap(text -> text.isEmpty() ? inConfigMap : Optional.of(text))
            .flatMap(Numerals::decimal)
            .map(Duration::ofSeconds));
  }

  private static String firstLine(String text) {
    return text.lines().findFirst().orElse("").strip();
  }

  public boolean forbidsHolds() {
    return time.filter(Duration::isZero).isPresent();
  }
}
