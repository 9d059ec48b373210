package io.acko.adapters.simulation.scenario;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.schema.SchemaDefaults;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.adapters.simulation.scenario.driver.InitialSpec;
import io.acko.domain.json.JsonObject;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Writes complete resources to the store, bypassing the webhook. */
record ResourceFixtures(SimulationEnvironment env) {

  /** Creates the templates and the cluster. */
  void begin(InitialSpec initialSpec) {

    initialSpec.templates().forEach(this::put);
    put(initialSpec.cluster());
  }

  /** Creates a resource or replaces its spec, with CRD defaults applied. */
  void put(JsonObject object) {
    JsonObject whole = complete(object);
    JsonObject metadata = whole.map("metadata");
    ObjectKey key =
        new ObjectKey(
            whole.text("kind").orElseThrow(),
            metadata.text("namespace").orElse(""),
            metadata.text("name").orElseThrow());
    if (env.kubernetes().store().get(key).isEmpty()) {
      must(env.kubernetes().store().create(StoreWriter.USER, key, whole));
    } else {
      edit(key, stored -> stored.with("spec", whole.map("spec")));
    }
  }

  /** Sets an annotation of the cluster. */
  void annotate(String annotation, String value) {
    JsonObject metadata =
        JsonObject.build()
            .put("annotations", JsonObject.build().put(annotation, value).build())
            .build();
    edit(
        ObjectKey.of(SimulationEnvironment.CLUSTER),
        stored -> stored.with("metadata", stored.map("metadata").overlaidBy(metadata)));
  }

  private static JsonObject complete(JsonObject object) {
    CustomResourceDefinitions kind =
        object.text("kind").equals(Optional.of(Kinds.CLUSTER))
            ? CustomResourceDefinitions.CLUSTERS
            : CustomResourceDefinitions.TEMPLATES;
    return SchemaDefaults.apply(kind, object).overlaidBy(object);
  }

  private void edit(ObjectKey key, UnaryOperator<JsonObject> change) {
    must(env.kubernetes().store().edit(StoreWriter.USER, key, WriteCondition.ANY, change));
  }

  private static void must(WriteResponse response) {
    if (!(response instanceof WriteResponse.Accepted)) {
      throw new IllegalStateException("the scenario's write was rejected: " + response);
    }
  }
}
