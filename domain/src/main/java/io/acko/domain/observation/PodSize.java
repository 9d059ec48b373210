package io.acko.domain.observation;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectNames;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The CPU and memory of a pod's containers, without its init containers.
 *
 * @param fixedHash see {@link ObjectNames#FIXED_HASH}; empty for a pod from before 0.3.0
 * @param shape the annotation {@link ObjectNames#UPDATED_SHAPE}
 * @param requested from the pod's spec, by container
 * @param inEffect from the pod's status, by container. A kubelet that cannot resize reports none
 * @param restarting {@code CONTAINER/RESOURCE} for each {@code resizePolicy} that restarts
 * @param isResizing whether the kubelet reports a pending or unfinished resize
 * @param obstacle the kubelet's words, if it has postponed a resize or has failed in one
 */
public record PodSize(
    String fixedHash,
    Optional<String> shape,
    Map<String, ContainerSize> requested,
    Map<String, ContainerSize> inEffect,
    Set<String> restarting,
    boolean isResizing,
    Optional<String> obstacle,
    Optional<ResizeNote> note) {
  /** A pod of which nothing is known. */
  public static final PodSize UNKNOWN =
      new PodSize(
          "",
          Optional.empty(),
          Map.of(),
          Map.of(),
          Set.of(),
          /* isResizing= */ false,
          Optional.empty(),
          Optional.empty());

  public PodSize {
    requested = ImmutableSortedMap.copyOf(new TreeMap<>(requested));
    inEffect = ImmutableSortedMap.copyOf(new TreeMap<>(inEffect));
    restarting = Collections.unmodifiableSortedSet(new TreeSet<>(restarting));
  }

  /**
   * Reads a pod in the JSON form of the API server. The conditions are those of Kubernetes 1.33.
   */
  public static PodSize read(JsonObject pod) {
    JsonObject annotations = pod.map("metadata").map("annotations");
    List<JsonObject> conditions =
        pod.objects("status", "conditions")
            .filter(
                one ->
                    one.has("type", "PodResizePending") || one.has("type", "PodResizeInProgress"))
            .filter(one -> one.has("status", "True"))
            .toList();
    return new PodSize(
        annotations.text(ObjectNames.FIXED_HASH).orElse(""),
        annotations.text(ObjectNames.UPDATED_SHAPE),
        ContainerSize.byName(pod.objects("spec", "containers")),
        ContainerSize.byName(
            pod.objects("status", "containerStatuses").filter(one -> one.has("resources"))),
        pod.objects("spec", "containers").flatMap(PodSize::restarting).collect(Collectors.toSet()),
        !conditions.isEmpty(),
        conditions.stream().flatMap(one -> obstacle(one).stream()).findFirst(),
        annotations.text(ResizeNote.ANNOTATION).map(ResizeNote::read));
  }

  private static Stream<String> restarting(JsonObject container) {
    return container
        .objects("resizePolicy")
        .filter(policy -> policy.has("restartPolicy", "RestartContainer"))
        .map(
            policy ->
                container.text("name").orElse("") + "/" + policy.text("resourceName").orElse(""));
  }

  private static Optional<String> obstacle(JsonObject condition) {
    return condition
        .nonEmptyText("reason")
        .map(reason -> reason + condition.nonEmptyText("message").map(": "::concat).orElse(""));
  }

  /** Returns whether the pod's spec has these amounts. */
  public boolean requests(Map<String, ContainerSize> sizes) {
    return has(requested, sizes);
  }

  /** Returns whether the kubelet has confirmed these amounts. */
  public boolean runsWith(Map<String, ContainerSize> sizes) {
    return requests(sizes) && !isResizing && has(inEffect, sizes);
  }

  /** Returns whether the kubelet would restart the container to change this amount. */
  public boolean restartsFor(String container, ContainerSize.Amount amount) {
    return restarting.contains(container + "/" + amount.resource());
  }

  private static boolean has(Map<String, ContainerSize> present, Map<String, ContainerSize> sizes) {
    return sizes.entrySet().stream()
        .allMatch(
            one ->
                one.getValue()
                    .differingFrom(present.getOrDefault(one.getKey(), ContainerSize.NONE))
                    .isEmpty());
  }
}
