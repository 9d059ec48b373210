package io.acko.adapters.kubernetes.informer;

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
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes informers over one namespace or all.
 *
 * <p>They list in pages, because a list without a limit is answered from a cache of the API server,
 * which may be older than what this operator itself wrote before it was restarted.
 */
final class InformerFactory {
  private static final long PAGE = 500;
  private static final long NO_RESYNC = 0;
  private static final int FORBIDDEN = 403;
  private static final Logger LOG = LoggerFactory.getLogger(InformerFactory.class);

  private final KubernetesClient client;
  private final Optional<String> namespace;
  private final AtomicBoolean forbidden = new AtomicBoolean();

  InformerFactory(KubernetesClient client, Optional<String> namespace) {
    this.client = client;
    this.namespace = namespace;
  }

  /**
   * The resources in their generic form, so that one that fits no type does not blind us to all.
   */
  SharedIndexInformer<GenericKubernetesResource> clusters() {
    var clusters = generic(ObjectKind.AEROSPIKE_CLUSTER);
    return namespace
        .map(name -> clusters.inNamespace(name).withLimit(PAGE).runnableInformer(NO_RESYNC))
        .orElseGet(() -> clusters.inAnyNamespace().withLimit(PAGE).runnableInformer(NO_RESYNC));
  }

  /** Hears why the clusters could not be followed; true, since it is always tried again. */
  boolean retriesAfter(Throwable failure) {
    if (isRefusal(failure) && !forbidden.getAndSet(true)) {
      LOG.warn(
          "the clusters of {} may not be listed and are not looked after until they may",
          namespace.map(name -> "the namespace " + name).orElse("all namespaces"));
    }
    return true;
  }

  private static boolean isRefusal(Throwable failure) {
    Throwable cause = failure.getCause();
    return (failure instanceof KubernetesClientException no && no.getCode() == FORBIDDEN)
        || (cause != null && isRefusal(cause));
  }

  /** Whether its clusters were ever forbidden, as in a namespace that went with its binding. */
  boolean wasForbidden() {
    return forbidden.get();
  }

  /** What bears the application's label; whose it is its owner tells. */
  <T extends HasMetadata> SharedIndexInformer<T> owned(Class<T> type) {
    return owned(client.resources(type));
  }

  /** The same of a kind that has no type here. */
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

  /** The versions of all objects of a kind that an informer of it would have, page by page. */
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

  /** Lists one object at most; throws as the API server refuses. */
  void glanceAt(ObjectKind kind) {
    page(kind, "", 1);
  }

  private GenericKubernetesResourceList page(ObjectKind kind, String next, long limit) {
    ListOptionsBuilder options = new ListOptionsBuilder().withLimit(limit);
    if (!next.isEmpty()) {
      options.withContinue(next);
    }
    if (kind != ObjectKind.AEROSPIKE_CLUSTER) {
      options.withLabelSelector(ObjectNames.NAME_LABEL + "=" + ObjectNames.APPLICATION);
    }
    var all = generic(kind);
    return namespace
        .map(name -> all.inNamespace(name).list(options.build()))
        .orElseGet(() -> all.inAnyNamespace().list(options.build()));
  }
}
