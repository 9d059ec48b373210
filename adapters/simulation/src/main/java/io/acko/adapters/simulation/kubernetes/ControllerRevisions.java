package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonObject;
import java.util.Map;
import java.util.TreeMap;

/** Stores StatefulSet pod templates by revision name. */
final class ControllerRevisions {
  static final String LABEL = "controller-revision-hash";

  private final Map<String, JsonObject> templates = new TreeMap<>();
  private final Map<String, String> names = new TreeMap<>();

  String of(StoredObject set) {
    return names.computeIfAbsent(
        set.uid().text() + '/' + set.generation(),
        _ -> {
          JsonObject template = set.spec().map("template");
          String name = set.key().name() + "-" + JsonDigest.of(template);
          templates.put(name, template);
          return name;
        });
  }

  /** Returns a revision's template, or the current template if the revision is unknown. */
  JsonObject template(String revision, StoredObject set) {
    return templates.getOrDefault(revision, set.spec().map("template"));
  }
}
