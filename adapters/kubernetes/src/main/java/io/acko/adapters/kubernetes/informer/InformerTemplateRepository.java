package io.acko.adapters.kubernetes.informer;

import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.application.port.kubernetes.TemplateRepository;
import io.acko.domain.admission.SpecLimits;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads the cluster-scoped templates from an informer cache. */
public final class InformerTemplateRepository implements TemplateRepository {
  private static final long PAGE = 500;
  private static final long NO_RESYNC = 0;

  private final SharedIndexInformer<GenericKubernetesResource> informer;
  private final InformerErrors errors =
      new InformerErrors("aerospikeclustertemplates", "acko.io/v1alpha1", Optional.empty());

  public InformerTemplateRepository(KubernetesClient client) {
    this.informer =
        client
            .genericKubernetesResources(
                new ResourceDefinitionContext.Builder()
                    .withGroup("acko.io")
                    .withVersion("v1alpha1")
                    .withKind("AerospikeClusterTemplate")
                    .withPlural("aerospikeclustertemplates")
                    .withNamespaced(false)
                    .build())
            .withLimit(PAGE)
            .runnableInformer(NO_RESYNC);
  }

  /**
   * Starts the informer.
   *
   * @param changed receives the name of each added, updated or deleted template
   */
  public void start(Consumer<String> changed) {
    informer.addEventHandler(new ChangeHandler(changed)).exceptionHandler(errors).start();
  }

  boolean synced() {
    return informer.hasSynced();
  }

  Optional<String> syncError() {
    return errors.last().filter(_ -> !synced());
  }

  void stop() {
    informer.stop();
  }

  private record ChangeHandler(Consumer<String> changed)
      implements ResourceEventHandler<GenericKubernetesResource> {
    @Override
    public void onAdd(GenericKubernetesResource template) {
      changed.accept(template.getMetadata().getName());
    }

    @Override
    public void onUpdate(GenericKubernetesResource old, GenericKubernetesResource template) {
      if (!Objects.equals(
          old.getMetadata().getResourceVersion(), template.getMetadata().getResourceVersion())) {
        onAdd(template);
      }
    }

    @Override
    public void onDelete(GenericKubernetesResource template, boolean deletedFinalStateUnknown) {
      onAdd(template);
    }
  }

  @Override
  public ReadResult<JsonObject> template(String name) {
    if (!synced()) {
      return new ReadResult.Unknown<>("the templates have not been listed yet");
    }
    Optional<JsonObject> found =
        Optional.ofNullable(informer.getIndexer().getByKey(name)).map(JsonConverter::fromModel);
    return found
        .flatMap(template -> SpecLimits.violation(template.map("spec")))
        .<ReadResult<JsonObject>>map(error -> new ReadResult.Unknown<>(error.text()))
        .orElse(ReadResult.of(found));
  }
}
