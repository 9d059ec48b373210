package io.acko.domain.manifest;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonParser;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import io.acko.domain.json.Quantity;
import io.acko.domain.observation.ContainerSize;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.CustomMetadata;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.PodSettings;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.SpecFunction;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A rack's pod template, divided into what a running pod can take and what it cannot.
 *
 * @param fixedHash the hash of everything but CPU and memory; see {@link ObjectNames#FIXED_HASH}
 * @param sizes the CPU and memory of the containers, by name
 */
public record PodShape(String fixedHash, Map<String, ContainerSize> sizes) {
  private record Context(ObjectNames names, Rack rack, DefaultSecurityContext security) {}

  private static final SpecFunction<Context, PodShape> OF_SPEC =
      new SpecFunction<>(PodShape::render);

  public PodShape {
    sizes = ImmutableSortedMap.copyOf(new TreeMap<>(sizes));
  }

  /**
   * Returns the shape that a spec gives a rack, to compare it with that of another spec. It leaves
   * out the agent's image and the initialization of volumes, so it differs from a pod's hash.
   */
  public static PodShape of(ObservedCluster observed, ClusterSpec spec, Rack rack) {
    return OF_SPEC.apply(
        spec, new Context(observed.names(), rack, DefaultSecurityContext.of(observed, rack)));
  }

  /** Returns whether this shape has the same requests and limits, and none of them is lower. */
  public boolean onlyRaisesAmountsOf(PodShape earlier) {
    return sizes.entrySet().stream()
        .allMatch(
            one -> {
              Map<ContainerSize.Amount, String> old =
                  earlier.sizes.getOrDefault(one.getKey(), ContainerSize.NONE).amounts();
              Map<ContainerSize.Amount, String> next = one.getValue().amounts();
              return old.keySet().equals(next.keySet())
                  && old.entrySet().stream()
                      .noneMatch(
                          amount ->
                              Quantity.isLarger(
                                  amount.getValue(), next.getOrDefault(amount.getKey(), "0")));
            });
  }

  /** Reads the result of {@link #text}. A damaged text matches no template. */
  public static PodShape read(String text) {
    JsonObject fields = JsonParser.parse(text).map(JsonValue::asMap).orElse(JsonObject.EMPTY);
    return new PodShape(
        fields.text("fixedHash").orElse(""), ContainerSize.fromJson(fields.map("sizes")));
  }

  /** Returns the value of {@link ObjectNames#UPDATED_SHAPE}. */
  public String text() {
    return JsonPrinter.print(
        JsonObject.of("fixedHash", fixedHash).with("sizes", ContainerSize.toJson(sizes)));
  }

  private static PodShape render(ClusterSpec spec, Context context) {
    PodTemplate template =
        new PodTemplate(
            context.names(),
            spec,
            context.rack(),
            Optional.empty(),
            context.security(),
            /* agentImage= */ "");
    return of(spec, template.metadata(CustomMetadata.NONE), template.podSpec());
  }

  static PodShape of(ClusterSpec spec, JsonObject metadata, JsonObject podSpec) {
    PodSettings pod = spec.pod();
    // The operator's init containers have the server's size, and have ended in a running pod.
    Predicate<JsonObject> isOwn =
        one ->
            pod.initContainers().stream()
                .noneMatch(user -> user.get("name").equals(one.get("name")));
    JsonObject fixed =
        JsonObject.build()
            .put("labels", metadata.map("labels"))
            .put(
                "annotations",
                metadata
                    .map("annotations")
                    .without(ObjectNames.CONFIG_HASH)
                    .without(ObjectNames.POD_SPEC_HASH))
            .put(
                "spec",
                podSpec
                    .with("initContainers", withoutSizes(podSpec.objects("initContainers"), isOwn))
                    .with("containers", withoutSizes(podSpec.objects("containers"), _ -> true)))
            // The server advertises these addresses from its start on.
            .put("addresses", spec.networking().advertised().toString())
            // The defaults follow these values, so an earlier spec would be rendered with new ones.
            .put("security", JsonArray.of(pod.securityContext(), pod.serverSecurityContext()))
            .build();
    return new PodShape(JsonDigest.of(fixed), ContainerSize.byName(podSpec.objects("containers")));
  }

  private static JsonArray withoutSizes(
      Stream<JsonObject> containers, Predicate<JsonObject> which) {
    return JsonArray.of(
        containers
            .map(
                one ->
                    which.test(one)
                        ? one.with("resources", ContainerSize.removeFrom(one.map("resources")))
                        : one)
            .toList());
  }
}
