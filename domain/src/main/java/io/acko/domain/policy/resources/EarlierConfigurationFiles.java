package io.acko.domain.policy.resources;

import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.conffile.ConfParser;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ConfigHash;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.Storage;
import io.acko.domain.state.storage.EarlierConfigurations;
import io.acko.domain.state.storage.EarlierConfigurations.Entry;
import io.acko.domain.state.storage.NamespaceStorage;
import io.acko.domain.status.Disruption;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides which pods of a rack get {@link EarlierConfigurations} in its ConfigMap.
 *
 * <p>A pod gets an entry if the spec would not read the storage that holds its records. It then
 * starts with its earlier configuration, whoever recreates it. Only the operator's own restart
 * gives it the new storage, because only that restart has passed the safety checks. {@code
 * DisruptionPlanner} makes that switch.
 */
final class EarlierConfigurationFiles {
  private final ReconcileContext context;
  private final Rack rack;
  private final EarlierConfigurations published;
  private final JsonObject configMap;

  EarlierConfigurationFiles(ReconcileContext context, Rack rack) {
    this.context = context;
    this.rack = rack;
    this.published = EarlierConfigurations.of(context.observed(), rack.id());
    this.configMap =
        context
            .owned(context.names().configMap(rack.id()))
            .map(object -> object.body().map("data"))
            .orElse(JsonObject.EMPTY);
  }

  /** Returns the entries that the ConfigMap should have beside the configuration of the spec. */
  EarlierConfigurations desired() {
    SortedMap<String, Entry> entries = new TreeMap<>();
    if (!context.hasEverFormed()) {
      return new EarlierConfigurations(entries);
    }
    String desiredHash = hashOf(context.spec());
    SortedMap<String, Optional<String>> neededFiles = new TreeMap<>();
    for (String pod : podsWithStorage()) {
      hashOfStorage(pod)
          .filter(hash -> !hash.equals(desiredHash))
          .flatMap(
              hash ->
                  neededFiles
                      .computeIfAbsent(hash, this::neededFile)
                      .map(file -> new Entry(hash, file, !isBeingReplaced(pod))))
          .ifPresent(entry -> entries.put(pod, entry));
    }
    return new EarlierConfigurations(entries);
  }

  /** A pod that a scale-down has removed counts while it may have to be restored. */
  private List<String> podsWithStorage() {
    Stream<String> retained =
        context.topology().forRack(rack.id()).stream().flatMap(set -> set.retainedPods().stream());
    Stream<String> holders =
        IntStream.range(0, ClusterSpec.MAX_SIZE)
            .mapToObj(ordinal -> context.names().pod(rack.id(), ordinal))
            .filter(context.safety().records().holders()::contains);
    return Stream.concat(retained, holders).distinct().toList();
  }

  /**
   * Returns the hash of the configuration with which the pod has last stored records. A pod whose
   * server has not started does not show that hash, so the ConfigMap must remember it.
   */
  private Optional<String> hashOfStorage(String pod) {
    return started(pod)
        .map(ObservedPod::runningHash)
        .filter(hash -> hash.equals(hashOf(context.spec())) || file(hash).isPresent())
        .or(() -> published.of(pod).map(Entry::hash))
        .or(() -> ConfigHash.sealedIn(configMap));
  }

  private Optional<ObservedPod> started(String pod) {
    return context.observed().pod(pod).filter(ObservedPod::hasRunServer);
  }

  /** Returns the file with this hash; empty if it is unknown, or was edited manually. */
  private Optional<String> file(String hash) {
    return configMap
        .text(PersistedKey.AEROSPIKE_CONF.key())
        .filter(text -> configMap.has(ConfigHash.KEY, ConfigHash.seal(hash, text)))
        .or(() -> Optional.ofNullable(published.files().get(hash)))
        .or(
            () ->
                context
                    .resource()
                    .appliedSpec()
                    .filter(applied -> hashOf(applied).equals(hash))
                    .map(this::render));
  }

  /** Returns the file with this hash if it reads records that the spec would leave behind. */
  private Optional<String> neededFile(String hash) {
    Optional<ConfFile> desired = ConfParser.parse(render(context.spec())).known();
    return file(hash)
        .flatMap(text -> ConfParser.parse(text).known())
        .flatMap(
            earlier ->
                desired
                    .filter(next -> readsOtherRecords(earlier, next))
                    .map(next -> earlier.withSeedsOf(next).text()));
  }

  private boolean readsOtherRecords(ConfFile earlier, ConfFile desired) {
    Storage volumes = context.spec().storageOf(rack);
    ClusterSpec applied = context.resource().appliedSpec().orElse(context.spec());
    List<NamespaceStorage> stored = NamespaceStorage.in(earlier, volumes);
    // A new pod has the mounts of the spec, under which the earlier paths may lead elsewhere.
    if (!stored.equals(NamespaceStorage.in(earlier, applied.storageOf(applied.rackOr(rack))))) {
      return false;
    }
    List<NamespaceStorage> next = NamespaceStorage.in(desired, volumes);
    return stored.stream()
        .filter(NamespaceStorage::canRestoreDeletedRecords)
        .anyMatch(
            old ->
                NamespaceStorage.named(next, old.name()).flatMap(old::lossOnChangeTo).isPresent());
  }

  /**
   * Returns whether the operator has switched the pod to the new storage, for a restart that is
   * still under way. The pod keeps its storage again if that restart is cancelled, or if its
   * successor has started with the earlier configuration from the kubelet's cache.
   */
  private boolean isBeingReplaced(String pod) {
    return published.of(pod).filter(entry -> !entry.isKept()).isPresent()
        && context.operatorState().journal().active().stream()
            .map(Disruption::pods)
            .filter(pods -> pods.containsKey(pod))
            .anyMatch(
                pods -> started(pod).stream().allMatch(one -> one.uid().equals(pods.get(pod))));
  }

  private String hashOf(ClusterSpec spec) {
    return configOf(spec).hash(context.names());
  }

  private String render(ClusterSpec spec) {
    return configOf(spec).render(context.names(), spec, ConfigMapSteps.existingPods(context));
  }

  private ServerConfig configOf(ClusterSpec spec) {
    return ServerConfig.of(spec, spec.rackOr(rack));
  }
}
