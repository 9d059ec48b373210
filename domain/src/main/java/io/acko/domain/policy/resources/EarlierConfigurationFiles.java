package io.acko.domain.policy.resources;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.disruption.facts.ReplacementLoss;
import io.acko.domain.disruption.records.PodStorage;
import io.acko.domain.disruption.records.RecordLocations;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ConfigHash;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.policy.Computation;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.Storage;
import io.acko.domain.state.storage.EarlierConfigurations;
import io.acko.domain.state.storage.EarlierConfigurations.Entry;
import io.acko.domain.state.storage.NamespaceStorage;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.Store;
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
 * starts on that storage, whoever recreates it. Only the operator's own restart gives it the new
 * storage, because only that restart has passed the safety checks. {@code DisruptionPlanner} makes
 * that switch.
 */
final class EarlierConfigurationFiles {
  private static final String NAMESPACE = "namespace";
  private static final String ENGINE = "storage-engine";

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
    boolean mayHaveRecords =
        context.hasEverFormed() || context.operatorState().disruption().hasHistory();
    if (!mayHaveRecords && published.pods().isEmpty()) {
      return published;
    }
    String desiredHash = hashOf(context.spec());
    SortedMap<String, Optional<Entry>> byHash = new TreeMap<>();
    for (String pod : podsWithStorage()) {
      hashOfStorage(pod)
          .filter(hash -> !hash.equals(desiredHash))
          .flatMap(hash -> byHash.computeIfAbsent(hash, this::withStorageOf))
          .ifPresent(entry -> entries.put(pod, entry.withKept(!isBeingReplaced(pod))));
    }
    return new EarlierConfigurations(entries);
  }

  /** Returns the published entries, in which each pod keeps its storage unless it is restarted. */
  EarlierConfigurations withoutCancelledRestarts() {
    SortedMap<String, Entry> entries = new TreeMap<>(published.pods());
    entries.replaceAll((pod, entry) -> entry.withKept(!isBeingReplaced(pod)));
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
        .or(
            () ->
                context
                    .resource()
                    .appliedSpec()
                    .filter(_ -> hasFileOfAppliedSpec(pod))
                    .map(this::hashOf))
        .or(() -> ConfigHash.sealedIn(configMap));
  }

  /** The history still knows the pod's file if the ConfigMap was deleted, or written by 0.1.0. */
  private boolean hasFileOfAppliedSpec(String pod) {
    PodStorage storage = new PodStorage(context.observed(), pod);
    return context.safety().records().all().stream()
        .anyMatch(
            records ->
                Optional.ofNullable(records.history().stores().get(pod))
                    .filter(store -> !store.emptied())
                    .flatMap(Store::file)
                    .filter(file -> PodStorage.reads(storage.applied(), records.name(), file))
                    .filter(file -> !PodStorage.reads(storage.desired(), records.name(), file))
                    .isPresent());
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

  /**
   * Returns the configuration of the spec, with those storage engines of an earlier configuration
   * whose records the spec would leave behind. The result is empty if there are none. All other
   * settings follow the spec, because a new pod also has the spec's image and ports.
   */
  private Optional<Entry> withStorageOf(String hash) {
    Optional<ConfFile> earlier = file(hash).flatMap(this::parse);
    Optional<ConfFile> desired = parse(render(context.spec()));
    if (earlier.isEmpty() || desired.isEmpty()) {
      return Optional.empty();
    }
    SortedMap<String, ConfBlock> engines = new TreeMap<>();
    for (ConfBlock namespace : earlier.get().blocks(NAMESPACE)) {
      namespace
          .block(ENGINE)
          .filter(_ -> isLeftBehind(nameOf(namespace), earlier.get(), desired.get()))
          .ifPresent(engine -> engines.put(nameOf(namespace), engine));
    }
    if (engines.isEmpty()) {
      return Optional.empty();
    }
    ConfFile combined =
        desired.get().change(namespace -> withEngine(namespace, engines), NAMESPACE);
    String ownHash =
        JsonDigest.of(hashOf(context.spec()) + new ConfFile(List.copyOf(engines.values())).text());
    return Optional.of(new Entry(ownHash, combined.text(), /* isKept= */ true));
  }

  private Optional<ConfFile> parse(String text) {
    return context.cache().get(new Computation.ParsedFile(text));
  }

  private static ConfBlock withEngine(ConfBlock namespace, SortedMap<String, ConfBlock> engines) {
    ConfBlock engine = engines.get(nameOf(namespace));
    return engine == null ? namespace : namespace.without(ENGINE).with(List.of(engine));
  }

  private static String nameOf(ConfBlock namespace) {
    return String.join(" ", namespace.label());
  }

  /** Returns whether a new pod would find stored records only with the earlier configuration. */
  private boolean isLeftBehind(String namespace, ConfFile earlier, ConfFile desired) {
    ClusterSpec applied = context.resource().appliedSpec().orElse(context.spec());
    Storage earlierVolumes = applied.storageOf(applied.rackOr(rack));
    Storage volumes =
        StatefulSetPolicy.keepsPodTemplate(context, rack)
            ? earlierVolumes
            : context.spec().storageOf(rack);
    Optional<NamespaceStorage> stored = storageIn(earlier, volumes, namespace);
    // Under other mounts, the earlier paths may lead elsewhere.
    return stored.equals(storageIn(earlier, earlierVolumes, namespace))
        && stored
            .filter(NamespaceStorage::canRestoreDeletedRecords)
            .flatMap(old -> storageIn(desired, volumes, namespace).flatMap(old::lossOnChangeTo))
            .isPresent();
  }

  private static Optional<NamespaceStorage> storageIn(ConfFile conf, Storage volumes, String name) {
    return NamespaceStorage.named(NamespaceStorage.in(conf, volumes), name);
  }

  /**
   * Returns whether the operator has switched the pod to the new storage, for a restart that is
   * still under way. The pod keeps its storage again if that restart is cancelled, if its successor
   * has started on the earlier storage, or if another failure makes its records necessary.
   */
  private boolean isBeingReplaced(String pod) {
    return published.of(pod).filter(entry -> !entry.isKept()).isPresent()
        && context.operatorState().journal().active().stream()
            .map(Disruption::pods)
            .filter(pods -> pods.containsKey(pod))
            .anyMatch(
                pods -> started(pod).stream().allMatch(one -> one.uid().equals(pods.get(pod))))
        && !(hasOtherHolderFailed(pod) && ReplacementLoss.of(context.safety(), pod).isPresent());
  }

  private boolean hasOtherHolderFailed(String pod) {
    RecordLocations records = context.safety().records();
    return records.holders().stream()
        .filter(holder -> !holder.equals(pod))
        .anyMatch(
            holder ->
                context.observed().node(holder).known().isEmpty()
                    || !records.mayHaveCurrentRecords(holder)
                    || records.all().stream()
                        .anyMatch(one -> one.returnedEmpty().contains(holder)));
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
