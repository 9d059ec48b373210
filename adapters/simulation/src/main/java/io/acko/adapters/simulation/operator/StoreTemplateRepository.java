package io.acko.adapters.simulation.operator;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.application.port.kubernetes.TemplateRepository;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.TemplateResolver;
import io.acko.domain.spec.ClusterKey;
import java.util.List;
import java.util.Optional;

/** Reads the cluster-scoped templates from the store. */
final class StoreTemplateRepository implements TemplateRepository {
  private final ObjectStore store;

  StoreTemplateRepository(ObjectStore store) {
    this.store = store;
  }

  /** Returns the clusters that reference the object, if it is a template. */
  List<ClusterKey> users(ObjectKey template) {
    return template.kind().equals(Kinds.TEMPLATE)
        ? store.list(Kinds.CLUSTER).stream()
            .filter(
                cluster ->
                    TemplateResolver.nameIn(cluster.spec()).equals(Optional.of(template.name())))
            .map(cluster -> new ClusterKey(cluster.key().namespace(), cluster.key().name()))
            .toList()
        : List.of();
  }

  @Override
  public ReadResult<JsonObject> template(String name) {
    return ReadResult.of(
        store.get(new ObjectKey(Kinds.TEMPLATE, "", name)).map(stored -> stored.body()));
  }
}
