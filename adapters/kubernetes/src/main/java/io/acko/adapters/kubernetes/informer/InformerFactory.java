package io.acko.adapters.kubernetes.informer;

import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.FilterWatchListDeletable;
import io.fabric8.kubernetes.client.dsl.MixedOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Creates informers for one namespace or for all namespaces.
 *
 * <p>They use paginated lists. An unpaginated list is served from the API server's watch cache,
 * which may not contain this operator's writes from before a restart.
 */
final class InformerFactory {
  /**
   * The number of objects in a page of a list. It is small, because a page is parsed at once and
   * each object can be a megabyte in size.
   */
  private static final long PAGE = 25;

  private static final long NO_RESYNC = 0;

  private final KubernetesClient client;
  private final Optional<String> namespace;

  InformerFactory(KubernetesClient client, Optional<String> namespace) {
    this.client = client;
    this.namespace = namespace;
  }

  /**
   * Returns an informer for all resources of a kind. It uses the generic type, so that one
   * malformed resource does not break the informer.
   */
  SharedIndexInformer<GenericKubernetesResource> all(ObjectKind kind) {
    var all = generic(kind);
    return namespace
        .map(name -> all.inNamespace(name).withLimit(PAGE).runnableInformer(NO_RESYNC))
        .orElseGet(() -> all.inAnyNamespace().withLimit(PAGE).runnableInformer(NO_RESYNC));
  }

  InformerErrors errors(ObjectKind kind) {
    return new InformerErrors(kind.plural(), kind.apiVersion(), namespace);
  }

  /** Returns an informer for the objects with the operator's application label. */
  <T extends HasMetadata> SharedIndexInformer<T> owned(Class<T> type) {
    return owned(client.resources(type));
  }

  /** Like {@link #owned(Class)}, for a kind without a model class. */
  SharedIndexInformer<GenericKubernetesResource> owned(ObjectKind kind) {
    return owned(generic(kind));
  }

  private <T, L, R extends Resource<T>> SharedIndexInformer<T> owned(
      MixedOperation<T, L, R> objects) {
    FilterWatchListDeletable<T, L, R> scoped =
        namespace.isPresent() ? objects.inNamespace(namespace.get()) : objects.inAnyNamespace();
    return scoped
        .withLabel(ObjectNames.NAME_LABEL, ObjectNames.APPLICATION)
        .withLimit(PAGE)
        .runnableInformer(NO_RESYNC);
  }

  private MixedOperation<
          GenericKubernetesResource,
          GenericKubernetesResourceList,
          Resource<GenericKubernetesResource>>
      generic(ObjectKind kind) {
    int slash = kind.apiVersion().indexOf('/');
    return client.genericKubernetesResources(
        new ResourceDefinitionContext.Builder()
            .withGroup(slash < 0 ? "" : kind.apiVersion().substring(0, slash))
            .withVersion(kind.apiVersion().substring(slash + 1))
            .withKind(kind.kind())
            .withPlural(kind.plural())
            .withNamespaced(true)
            .build());
  }

  /** Lists the resource versions of all objects that this kind's informer selects. */
  SortedMap<String, String> versions(ObjectKind kind) {
    TreeMap<String, String> versions = new TreeMap<>();
    String next = "";
    do {
      GenericKubernetesResourceList page = page(kind, next, PAGE);
      page.getItems()
          .forEach(
              one -> versions.put(NamespaceInformers.name(one), NamespaceInformers.version(one)));
      next = Optional.ofNullable(page.getMetadata().getContinue()).orElse("");
    } while (!next.isEmpty());
    return versions;
  }

  /** Lists at most one object. Throws if the API server rejects the request. */
  void listOne(ObjectKind kind) {
    page(kind, "", 1);
  }

  /** Returns whether the API server answers a list of this kind. */
  boolean canList(ObjectKind kind) {
    try {
      listOne(kind);
      return true;
    } catch (KubernetesClientException _) {
      return false;
    }
  }

  private GenericKubernetesResourceList page(ObjectKind kind, String next, long limit) {
    ListOptionsBuilder options = new ListOptionsBuilder().withLimit(limit);
    if (!next.isEmpty()) {
      options.withContinue(next);
    }
    if (kind != ObjectKind.AEROSPIKE_CLUSTER && BackupKind.of(kind.kind()).isEmpty()) {
      options.withLabelSelector(ObjectNames.NAME_LABEL + "=" + ObjectNames.APPLICATION);
    }
    var all = generic(kind);
    return namespace
        .map(name -> all.inNamespace(name).list(options.build()))
        .orElseGet(() -> all.inAnyNamespace().list(options.build()));
  }
}
