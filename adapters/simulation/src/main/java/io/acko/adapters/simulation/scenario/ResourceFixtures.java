package io.acko.adapters.simulation.scenario;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.mapping.StatusMapping;
import io.acko.adapters.crd.schema.SchemaDefaults;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.adapters.simulation.scenario.driver.InitialSpec;
import io.acko.domain.admission.AdmissionOperation;
import io.acko.domain.admission.AdmissionRequest;
import io.acko.domain.admission.AdmissionResult;
import io.acko.domain.admission.SpecValidator;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Writes complete resources to the store, bypassing the webhook. */
final class ResourceFixtures {
  private final SimulationEnvironment env;

  ResourceFixtures(SimulationEnvironment env) {
    this.env = env;
  }

  /** Creates the templates and the cluster. */
  void begin(InitialSpec initialSpec) {

    initialSpec.templates().forEach(this::put);
    put(initialSpec.cluster());
  }

  /** Creates a resource or replaces its spec, with CRD defaults applied. */
  void put(JsonObject object) {
    JsonObject whole = complete(object);
    ObjectKey key = key(whole);
    if (env.kubernetes().store().get(key).isEmpty()) {
      must(env.kubernetes().store().create(StoreWriter.USER, key, whole));
    } else {
      edit(key, stored -> stored.with("spec", whole.map("spec")));
    }
  }

  /** Returns what the validating webhook would answer to {@link #put}. */
  AdmissionResult review(JsonObject object) {
    ObjectStore store = env.kubernetes().store();
    Optional<JsonObject> before = store.get(key(object)).map(ResourceFixtures::withStatus);
    JsonObject whole = complete(object);
    AdmissionRequest request =
        AdmissionRequest.of(
            before.isPresent() ? AdmissionOperation.UPDATE : AdmissionOperation.CREATE,
            object.has("kind", Kinds.CLUSTER)
                ? ValidatedResourceKind.CLUSTER
                : ValidatedResourceKind.TEMPLATE,
            before,
            before.map(stored -> stored.with("spec", whole.map("spec"))).orElse(whole));
    Map<String, ReadResult<JsonObject>> templates = new TreeMap<>();
    for (String name : request.templateNames()) {
      templates.put(
          name,
          store
              .get(new ObjectKey(Kinds.TEMPLATE, "", name))
              .<ReadResult<JsonObject>>map(found -> new ReadResult.Found<>(found.body()))
              .orElseGet(ReadResult.NotFound::new));
    }
    return SpecValidator.validate(request.withTemplates(templates));
  }

  private static JsonObject withStatus(StoredObject stored) {
    return stored.body().with("status", StatusMapping.write(stored.clusterStatus()));
  }

  private static ObjectKey key(JsonObject object) {
    JsonObject metadata = object.map("metadata");
    return new ObjectKey(
        object.text("kind").orElseThrow(),
        metadata.text("namespace").orElse(""),
        metadata.text("name").orElseThrow());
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
