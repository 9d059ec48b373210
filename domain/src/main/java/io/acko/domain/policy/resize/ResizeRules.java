package io.acko.domain.policy.resize;

import io.acko.domain.json.Quantity;
import io.acko.domain.observation.ContainerSize;
import io.acko.domain.observation.ContainerSize.Amount;
import io.acko.domain.observation.PodSize;
import io.acko.domain.observation.ResizeNote;
import io.acko.domain.spec.ClusterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Names the reason why a pod has to restart for other amounts of CPU or memory. */
public record ResizeRules(ClusterSpec spec, InPlaceChange change) {
  /** How often the operator begins a resize that the pod's spec does not show afterwards. */
  public static final int MAX_ATTEMPTS = 3;

  /** How long a note stays valid while the pod's spec lacks the resize. */
  public static final Duration ATTEMPT = Duration.ofSeconds(30);

  /** The preflight pod may still use the room, and a condition may belong to an earlier resize. */
  private static final Duration WAIT_FOR_ROOM = Duration.ofSeconds(30);

  /** A kubelet normally confirms within seconds, and examines each pod about once a minute. */
  private static final Duration WAIT_FOR_KUBELET = Duration.ofMinutes(2);

  /** The restart may have to wait, and a quota or a role can be corrected meanwhile. */
  private static final Duration REFUSAL = Duration.ofMinutes(10);

  private enum QosClass {
    GUARANTEED,
    BURSTABLE,
    BEST_EFFORT
  }

  /** The API server lets no resize remove a request or a limit. */
  static Optional<String> removal(
      Map<String, ContainerSize> before, Map<String, ContainerSize> after) {
    for (Map.Entry<String, ContainerSize> container : after.entrySet()) {
      for (Amount amount :
          before.getOrDefault(container.getKey(), ContainerSize.NONE).amounts().keySet()) {
        if (container.getValue().get(amount).isEmpty()) {
          return Optional.of("Kubernetes cannot remove " + amount.text() + " from a running pod");
        }
      }
    }
    return Optional.empty();
  }

  Optional<String> obstacle(Instant now) {
    return change.sizes().keySet().stream()
        .flatMap(container -> ofContainer(container).stream())
        .findFirst()
        .or(this::ofQosClass)
        .or(() -> change.note().flatMap(note -> ofAttempt(note, now)));
  }

  private Optional<String> ofContainer(String container) {
    ContainerSize inEffect = size().inEffect().get(container);
    if (inEffect == null) {
      return Optional.of(
          "the kubelet reports no resources for %s, which needs a started container and Kubernetes 1.33"
              .formatted(container));
    }
    ContainerSize differing = next(container).differingFrom(inEffect);
    return change.sizes().getOrDefault(container, ContainerSize.NONE).amounts().keySet().stream()
        .flatMap(
            amount ->
                differing
                    .get(amount)
                    .flatMap(value -> ofAmount(container, amount, isLess(amount, value, inEffect)))
                    .stream())
        .findFirst();
  }

  /** A container without a limit has had more than any limit. */
  private static boolean isLess(Amount amount, String value, ContainerSize inEffect) {
    return inEffect
        .get(amount)
        .map(old -> Quantity.isLarger(old, value))
        .orElse(amount == Amount.MEMORY_LIMIT || amount == Amount.CPU_LIMIT);
  }

  private Optional<String> ofAmount(String container, Amount amount, boolean isLess) {
    if (size().restartsFor(container, amount)) {
      return Optional.of(
          "the resizePolicy of %s restarts it for %s".formatted(container, amount.resource()));
    }
    if (amount.isMemory()) {
      return isLess
          ? Optional.of("less memory could get a running container killed")
          : Optional.empty();
    }
    if (isLess && (spec.lifecycle().hasCanary() || spec.maintenanceWindows().isPresent())) {
      return Optional.of("less CPU follows the canary and the maintenance windows");
    }
    return mayHaveExclusiveCpus(container)
        ? Optional.of(
            "the pod may get exclusive CPUs, and a server counts its CPUs only at its start")
        : Optional.empty();
  }

  /** The kubelet's static CPU policy reserves them for whole numbers in a Guaranteed pod. */
  private boolean mayHaveExclusiveCpus(String container) {
    return qosClass(size().requested().values()) == QosClass.GUARANTEED
        && Stream.of(size().inEffect().getOrDefault(container, ContainerSize.NONE), next(container))
            .flatMap(one -> one.get(Amount.CPU_REQUEST).flatMap(Quantity::parse).stream())
            .anyMatch(cpus -> cpus.stripTrailingZeros().scale() <= 0);
  }

  /**
   * The init containers keep their old size, so the API server would accept a resize to the amounts
   * of a Guaranteed pod, and leave the pod Burstable.
   */
  private Optional<String> ofQosClass() {
    List<ContainerSize> after = size().requested().keySet().stream().map(this::next).toList();
    return qosClass(size().requested().values()) == qosClass(after)
        ? Optional.empty()
        : Optional.of("a running pod cannot change its QoS class");
  }

  private static QosClass qosClass(Collection<ContainerSize> containers) {
    if (containers.stream().allMatch(ContainerSize::isEmpty)) {
      return QosClass.BEST_EFFORT;
    }
    return containers.stream()
            .allMatch(
                one ->
                    areEqual(one, Amount.CPU_REQUEST, Amount.CPU_LIMIT)
                        && areEqual(one, Amount.MEMORY_REQUEST, Amount.MEMORY_LIMIT))
        ? QosClass.GUARANTEED
        : QosClass.BURSTABLE;
  }

  private static boolean areEqual(ContainerSize size, Amount request, Amount limit) {
    return Quantity.same(size.get(request).orElse(""), size.get(limit).orElse(""));
  }

  private Optional<String> ofAttempt(ResizeNote note, Instant now) {
    Duration age = Duration.between(note.since(), now);
    if (note.refusal().isPresent()) {
      return note.refusal()
          .filter(_ -> age.compareTo(REFUSAL) < 0)
          .map("the API server refused the resize: "::concat);
    }
    if (!size().requests(change.sizes())) {
      return note.attempt() >= MAX_ATTEMPTS && age.compareTo(ATTEMPT) >= 0
          ? Optional.of("the pod's spec has not taken the resize in " + MAX_ATTEMPTS + " attempts")
          : Optional.empty();
    }
    if (size().obstacle().isPresent() && age.compareTo(WAIT_FOR_ROOM) >= 0) {
      return Optional.of("the kubelet has not resized it (" + size().obstacle().get() + ")");
    }
    return age.compareTo(WAIT_FOR_KUBELET) >= 0
        ? Optional.of("the kubelet has not confirmed the resize within two minutes")
        : Optional.empty();
  }

  private ContainerSize next(String container) {
    return size()
        .requested()
        .getOrDefault(container, ContainerSize.NONE)
        .overlaidBy(change.sizes().getOrDefault(container, ContainerSize.NONE));
  }

  private PodSize size() {
    return change.pod().size();
  }
}
