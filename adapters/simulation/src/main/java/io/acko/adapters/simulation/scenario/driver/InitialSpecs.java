package io.acko.adapters.simulation.scenario.driver;

import io.acko.adapters.crd.yaml.InvalidYamlException;
import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.domain.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Loads {@code field-values.yaml}. */
final class InitialSpecs {
  private static final String FILE = "field-values.yaml";
  private static final JsonObject WHOLE = read();

  private InitialSpecs() {}

  static JsonObject section(String name) {
    return WHOLE.map(name);
  }

  /**
   * Returns the initial specs by name. In the file, a spec with {@code like: NAME} inherits the
   * values of the spec NAME and can override them.
   */
  static SortedMap<String, InitialSpec> all() {
    SortedMap<String, InitialSpec> specs = new TreeMap<>();
    JsonObject given = section("scenes");
    for (String name : given.entries().keySet()) {
      specs.put(name, initialSpec(name, given.map(name), given));
    }
    return specs;
  }

  private static InitialSpec initialSpec(String name, JsonObject own, JsonObject all) {
    JsonObject whole = own.text("like").map(like -> whole(all, like).overlaidBy(own)).orElse(own);
    JsonObject metadata =
        JsonObject.build().put("name", "demo").put("namespace", "default").build();
    JsonObject cluster =
        JsonObject.build()
            .put("apiVersion", "acko.io/v1alpha1")
            .put("kind", "AerospikeCluster")
            .put("metadata", metadata.overlaidBy(whole.map("metadata")))
            .put("spec", whole.map("spec"))
            .build();
    List<JsonObject> templates =
        whole.list("templates").maps().stream().map(InitialSpecs::template).toList();
    return new InitialSpec(name, cluster, templates);
  }

  private static JsonObject whole(JsonObject all, String name) {
    JsonObject own = all.map(name);
    return own.text("like").map(like -> whole(all, like).overlaidBy(own)).orElse(own);
  }

  private static JsonObject template(JsonObject given) {
    return JsonObject.build()
        .put("apiVersion", "acko.io/v1alpha1")
        .put("kind", "AerospikeClusterTemplate")
        .put("metadata", JsonObject.build().put("name", given.get("name")).build())
        .put("spec", given.map("spec"))
        .build();
  }

  private static JsonObject read() {
    try (InputStream file = InitialSpecs.class.getResourceAsStream(FILE)) {
      if (file == null) {
        throw new IllegalStateException(FILE + " is missing");
      }
      String text = new String(file.readAllBytes(), StandardCharsets.UTF_8);
      List<ParsedResource> documents = YamlCodec.read(FILE, text);
      return documents.getFirst().object();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    } catch (InvalidYamlException broken) {
      throw new IllegalStateException(broken);
    }
  }
}
