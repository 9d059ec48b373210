package io.acko.domain.status;

import io.acko.domain.spec.Uid;
import io.acko.domain.status.Disruption.Stage;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The unfinished disruptions (restarts, removals and stops of pods), oldest first. Each is written
 * to the status before it starts, so that the operator still knows about it after a change of its
 * leader. At most one is in the stage {@code RECORDED}.
 *
 * <p>An entry that has started stays until the cluster is stable again.
 *
 * <p>When the operator cancels a disruption, an API request that it has already sent could still
 * arrive and stop the pods. The operator makes such a request fail by changing the {@code
 * resourceVersion} of the target objects, which is called fencing. The cancelled entry stays until
 * that is done.
 */
public record Journal(List<Disruption> entries) {
  public static final Journal EMPTY = new Journal(List.of());

  public Journal {
    entries = List.copyOf(entries);
  }

  /**
   * Returns the disruption in the stage {@code RECORDED}, whose pods have not been seen to stop
   * yet.
   */
  public Optional<Disruption> recorded() {
    return in(Stage.RECORDED).stream().findFirst();
  }

  public List<Disruption> started() {
    return in(Stage.STARTED);
  }

  public List<Disruption> cancelled() {
    return in(Stage.CANCELLED);
  }

  /** Returns the disruptions that are recorded or have started. */
  public List<Disruption> active() {
    return entries.stream().filter(entry -> entry.stage() != Stage.CANCELLED).toList();
  }

  /** Returns the scale-down that has started and whose record counts are not yet verified. */
  public Optional<Disruption> scaleDown() {
    return started().stream().filter(Disruption::isScaleDown).findFirst();
  }

  /**
   * Returns what the status reports: the recorded disruption, or else the last restart or repair.
   */
  public Optional<Disruption> current() {
    return recorded()
        .or(() -> started().reversed().stream().filter(entry -> !entry.isScaleDown()).findFirst());
  }

  /**
   * Returns whether the journal has a recorded or started restart of the pod. A repair, which
   * replaces a pod that is not ready, does not count as a restart.
   */
  public boolean restarts(String pod) {
    return active().stream()
        .anyMatch(
            entry ->
                entry.type() instanceof DisruptionType.Restart && entry.pods().containsKey(pod));
  }

  /** Returns the UIDs of the pods with this name that are restarted because they were outdated. */
  public List<Uid> outdated(String pod) {
    return entries.stream()
        .filter(
            entry -> entry.type().equals(new DisruptionType.Repair(RestartReason.SERVER_OUTDATED)))
        .flatMap(entry -> Stream.ofNullable(entry.pods().get(pod)))
        .toList();
  }

  /**
   * Returns whether a repair is to refill the pod with this UID. Another repair, such as that of a
   * lost pod, can replace the pod of a planned refill.
   */
  public boolean repairsByRefill(Uid pod) {
    return entries.stream()
        .filter(entry -> entry.refill().isPresent())
        .anyMatch(
            entry ->
                entry.type() instanceof DisruptionType.Repair && entry.pods().containsValue(pod));
  }

  /**
   * Adds a disruption in place of the recorded one. The earlier entry is kept as cancelled, unless
   * it has the same type and pods.
   */
  public Journal withRecorded(Disruption next) {
    Journal earlier =
        without(entry -> entry.stage() == Stage.RECORDED && entry.hasSameTargetAs(next))
            .withRecordedCancelled();
    return new Journal(Stream.concat(earlier.entries.stream(), Stream.of(next)).toList());
  }

  /**
   * Cancels the recorded disruption. An older cancelled entry with the same type and pods is
   * dropped, because fencing once covers both.
   */
  public Journal withRecordedCancelled() {
    return new Journal(
        without(
                entry ->
                    entry.stage() == Stage.CANCELLED
                        && recorded().filter(entry::hasSameTargetAs).isPresent())
            .entries
            .stream()
            .map(
                entry -> entry.stage() == Stage.RECORDED ? entry.withStage(Stage.CANCELLED) : entry)
            .toList());
  }

  public Journal without(Predicate<Disruption> ended) {
    return new Journal(entries.stream().filter(ended.negate()).toList());
  }

  private List<Disruption> in(Stage stage) {
    return entries.stream().filter(entry -> entry.stage() == stage).toList();
  }
}
