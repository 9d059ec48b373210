package io.acko.domain.reconcile.report;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ShellWord;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Builds a {@code kubectl patch} command for the spec as the user wrote it.
 *
 * <p>A JSON patch addresses the items of a list by their index. The command therefore tests the
 * name of each item, and fails if the user has reordered the list meanwhile.
 */
final class SpecPatch {
  private final ClusterResource resource;
  private final Set<String> operations = new LinkedHashSet<>();

  /**
   * An object in the spec.
   *
   * @param tests the operations that check the list items on the path
   */
  record Section(String path, JsonObject content, List<String> tests) {
    /** Returns the object below this one; empty if the user has not written it. */
    Optional<Section> at(String... names) {
      Optional<Section> found = Optional.of(this);
      for (String name : names) {
        found = found.flatMap(section -> section.child(name));
      }
      return found;
    }

    private Optional<Section> child(String name) {
      return content
          .get(name)
          .filter(JsonObject.class::isInstance)
          .map(value -> new Section(pathOf(name), value.asMap(), tests));
    }

    /** Returns the item of a list whose {@code key} has this value. */
    Optional<Section> item(String list, String key, String value) {
      List<JsonValue> items = content.list(list).items();
      return IntStream.range(0, items.size())
          .filter(index -> items.get(index).asMap().has(key, value))
          .mapToObj(index -> tested(pathOf(list) + "/" + index, items.get(index).asMap(), key))
          .findFirst();
    }

    private Section tested(String itemPath, JsonObject item, String key) {
      List<String> all = new ArrayList<>(tests);
      all.add(operation("test", itemPath + "/" + key, item.get(key).orElseThrow()));
      return new Section(itemPath, item, all);
    }

    /** Returns an Aerospike namespace or set, in any of the forms that validation accepts. */
    Optional<Section> named(String kind, String name) {
      return Stream.of(
              item(kind + "s", "name", name), item(kind, "name", name), child(kind + " " + name))
          .flatMap(Optional::stream)
          .findFirst();
    }

    private String pathOf(String name) {
      return path + "/" + name.replace("~", "~0").replace("/", "~1");
    }
  }

  SpecPatch(ClusterResource resource) {
    this.resource = resource;
  }

  /** Returns the command that changes only {@code spec.size}. */
  static String resize(ClusterKey key, int size) {
    return command(key, "merge", "{\"spec\":{\"size\":%d}}".formatted(size));
  }

  Section spec() {
    return new Section("/spec", resource.rawSpec(), List.of());
  }

  Optional<Section> rack(int id) {
    return spec().at("rackConfig").flatMap(all -> all.item("racks", "id", String.valueOf(id)));
  }

  /** Sets a field, whether or not the section has it. */
  void set(Section section, String name, JsonValue value) {
    operations.addAll(section.tests());
    operations.add(operation("add", section.pathOf(name), value));
  }

  String command() {
    return command(resource.key(), "json", "[" + String.join(",", operations) + "]");
  }

  private static String command(ClusterKey key, String type, String patch) {
    return "kubectl patch asc %s -n %s --type=%s -p %s"
        .formatted(key.name(), key.namespace(), type, ShellWord.quoted(patch));
  }

  private static String operation(String type, String path, JsonValue value) {
    return JsonPrinter.print(
        JsonObject.build().put("op", type).put("path", path).put("value", value).build());
  }
}
