package io.acko.domain.observation;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.Quantity;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The CPU and memory of one container, which Kubernetes can change while the container runs.
 *
 * @param amounts Kubernetes quantities. An amount that is not set is absent
 */
public record ContainerSize(SortedMap<Amount, String> amounts) {
  public static final ContainerSize NONE = new ContainerSize(new TreeMap<>());

  /** A field of a container's {@code resources}. */
  public enum Amount {
    CPU_REQUEST("requests", "cpu"),
    CPU_LIMIT("limits", "cpu"),
    MEMORY_REQUEST("requests", "memory"),
    MEMORY_LIMIT("limits", "memory");

    private final String section;
    private final String resource;

    Amount(String section, String resource) {
      this.section = section;
      this.resource = resource;
    }

    /** Returns {@code cpu} or {@code memory}. */
    public String resource() {
      return resource;
    }

    public boolean isMemory() {
      return this == MEMORY_REQUEST || this == MEMORY_LIMIT;
    }

    public String text() {
      return section + "." + resource;
    }
  }

  public ContainerSize {
    amounts = ImmutableSortedMap.copyOf(amounts);
  }

  /** Reads {@code resources}. As in the API server, a missing request equals its limit. */
  public static ContainerSize read(JsonObject resources) {
    SortedMap<Amount, String> amounts = new TreeMap<>();
    for (Amount amount : Amount.values()) {
      resources
          .text(amount.section, amount.resource)
          .or(() -> resources.text("limits", amount.resource))
          .ifPresent(quantity -> amounts.put(amount, quantity));
    }
    return new ContainerSize(amounts);
  }

  /** Reads the sizes of containers or of their statuses, by name. */
  public static SortedMap<String, ContainerSize> byName(Stream<JsonObject> containers) {
    SortedMap<String, ContainerSize> sizes = new TreeMap<>();
    containers.forEach(one -> sizes.put(one.text("name").orElse(""), read(one.map("resources"))));
    return sizes;
  }

  /** Returns sizes by container in the form of an annotation. */
  public static JsonObject toJson(Map<String, ContainerSize> sizes) {
    JsonObjectBuilder all = JsonObject.build();
    sizes.forEach((name, size) -> all.put(name, size.resources()));
    return all.build();
  }

  /** Reads the result of {@link #toJson}. */
  public static SortedMap<String, ContainerSize> fromJson(JsonObject all) {
    SortedMap<String, ContainerSize> sizes = new TreeMap<>();
    all.entries().forEach((name, resources) -> sizes.put(name, read(resources.asMap())));
    return sizes;
  }

  /** Returns the amounts of both, by container. Those of the second win. */
  public static SortedMap<String, ContainerSize> merged(
      Map<String, ContainerSize> first, Map<String, ContainerSize> second) {
    SortedMap<String, ContainerSize> sizes = new TreeMap<>(first);
    second.forEach((name, size) -> sizes.merge(name, size, ContainerSize::overlaidBy));
    return sizes;
  }

  /** Returns what {@code resources} has besides CPU and memory. */
  public static JsonObject removeFrom(JsonObject resources) {
    JsonObject rest = resources;
    for (Amount amount : Amount.values()) {
      JsonObject section = rest.map(amount.section).without(amount.resource);
      rest = section.isEmpty() ? rest.without(amount.section) : rest.with(amount.section, section);
    }
    return rest;
  }

  public Optional<String> get(Amount amount) {
    return Optional.ofNullable(amounts.get(amount));
  }

  public boolean isEmpty() {
    return amounts.isEmpty();
  }

  /** Returns the amounts that the other size lacks, or has with another value. */
  public ContainerSize differingFrom(ContainerSize other) {
    SortedMap<Amount, String> differing = new TreeMap<>(amounts);
    differing
        .entrySet()
        .removeIf(
            one ->
                other
                    .get(one.getKey())
                    .filter(it -> Quantity.same(it, one.getValue()))
                    .isPresent());
    return new ContainerSize(differing);
  }

  /** Returns this size without the amounts that the other one has. */
  public ContainerSize without(ContainerSize other) {
    SortedMap<Amount, String> rest = new TreeMap<>(amounts);
    rest.keySet().removeAll(other.amounts.keySet());
    return new ContainerSize(rest);
  }

  public ContainerSize overlaidBy(ContainerSize other) {
    SortedMap<Amount, String> all = new TreeMap<>(amounts);
    all.putAll(other.amounts);
    return new ContainerSize(all);
  }

  /** Returns the value of a container's {@code resources}. */
  public JsonObject resources() {
    JsonObject resources = JsonObject.EMPTY;
    for (Map.Entry<Amount, String> one : amounts.entrySet()) {
      Amount amount = one.getKey();
      resources =
          resources.overlaidBy(
              JsonObject.of(amount.section, JsonObject.of(amount.resource, one.getValue())));
    }
    return resources;
  }

  /** Returns a text such as {@code limits.memory 3Gi}. */
  public String text() {
    return amounts.entrySet().stream()
        .map(one -> one.getKey().text() + " " + one.getValue())
        .collect(Collectors.joining(", "));
  }
}
