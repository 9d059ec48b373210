package io.acko.adapters.kubernetes.read;

import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.ApiResponse.Accepted;
import io.acko.adapters.kubernetes.client.ApiResponse.NoResponse;
import io.acko.adapters.kubernetes.client.ApiResponse.Rejected;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.adapters.kubernetes.client.UncachedReader;
import io.acko.application.port.kubernetes.UnwatchedResourceReader;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.KubernetesNodeAddresses;
import io.acko.domain.observation.KubernetesNodeHealth;
import io.acko.domain.observation.ObjectLookup;
import io.acko.domain.observation.ObservedEvent;
import io.acko.domain.observation.PodSelector;
import io.acko.domain.observation.SchedulingFacts;
import io.acko.domain.observation.SchedulingQuery;
import io.acko.domain.observation.UnwatchedResourceQuery;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/** Reads resources that have no informer directly from the API server. */
public final class KubernetesUnwatchedResourceReader implements UnwatchedResourceReader {
  private static final int NOT_FOUND = 404;

  /**
   * The number of Nodes in a page of a list. A Node with its images and managed fields is about 100
   * kB.
   */
  private static final String PAGE = "50";

  /**
   * How long the addresses of Kubernetes nodes are cached. Some clusters need them in every
   * reconcile, and they rarely change.
   */
  private static final Duration ADDRESS_CACHE_TIME = Duration.ofMinutes(1);

  /**
   * How long a Ready Kubernetes node is cached; other states are not cached. While a pod starts,
   * every reconcile needs the state of its node.
   */
  private static final Duration READY_CACHE_TIME = Duration.ofSeconds(10);

  private final RestClient api;
  private final UncachedReader reader;
  private final PodSelectorLists selectorLists;

  /** Limits memory use: one failed Kubernetes node makes many clusters list Nodes at once. */
  private final Semaphore listings = new Semaphore(2, true);

  private Reading<List<KubernetesNodeAddresses>> addresses = new Reading.Unknown<>("not listed");
  private long addressesExpireAt = System.nanoTime();
  private final Map<String, ReadyNode> readyNodes = new ConcurrentHashMap<>();
  private final EventListThrottle eventLists = new EventListThrottle(System::nanoTime);

  private record ReadyNode(KubernetesNodeHealth health, long expiresAt) {}

  public KubernetesUnwatchedResourceReader(RestClient api, UncachedReader reader) {
    this.api = api;
    this.reader = reader;
    this.selectorLists = new PodSelectorLists(reader::items, System::nanoTime);
  }

  @Override
  public UnwatchedResources read(ClusterKey cluster, UnwatchedResourceQuery query) {
    TreeMap<ObjectRef, ObjectLookup> objects = new TreeMap<>();
    query.objects().forEach(ref -> objects.put(ref, lookup(cluster, ref)));
    Reading<List<JsonObject>> nodes =
        query.listNodes() ? listNodesThrottled() : new Reading.Unknown<>("not requested");
    // By PersistentVolume: "reach" has the Kubernetes nodes that can use the volume, and "hosts"
    // has its node if the volume is bound to a single one.
    TreeMap<String, Reading<SortedSet<String>>> reach = new TreeMap<>();
    TreeMap<String, String> hosts = new TreeMap<>();
    for (String volume : query.volumes()) {
      Reading<NodeAffinityMatcher> affinity = affinity(volume);
      if (affinity.map(NodeAffinityMatcher::isEmpty).is(true)) {
        continue;
      }
      reach.put(volume, affinity.flatMap(terms -> nodes.map(terms::matching)));
      affinity
          .known()
          .flatMap(terms -> nodes.known().flatMap(terms::onlyNode))
          .ifPresent(host -> hosts.put(volume, host));
    }
    TreeMap<String, Reading<KubernetesNodeHealth>> health = new TreeMap<>();
    query.healthOf().forEach(node -> health.put(node, health(node)));
    hosts.values().forEach(node -> health.computeIfAbsent(node, this::health));
    Map<Uid, List<ObservedEvent>> events = new LinkedHashMap<>();
    for (Uid object : query.eventsOf()) {
      eventLists
          .read(object, () -> events(cluster, object).known())
          .ifPresent(found -> events.put(object, found));
    }
    Map<ObjectKind, Reading<List<PodSelector>>> selectors = new TreeMap<>();
    query
        .selectorsOf()
        .forEach(kind -> selectors.put(kind, selectorLists.read(cluster.namespace(), kind)));
    return new UnwatchedResources(
        objects,
        nodes.map(KubernetesUnwatchedResourceReader::schedulable),
        reach,
        events,
        query.nodeAddresses() ? nodeAddresses() : new Reading.Unknown<>("not requested"),
        health,
        hosts,
        query
            .scheduling()
            .map(asked -> nodes.flatMap(all -> scheduling(cluster, asked, all, reach.values()))),
        selectors);
  }

  private Reading<SchedulingFacts> scheduling(
      ClusterKey cluster,
      SchedulingQuery query,
      List<JsonObject> nodes,
      Collection<Reading<SortedSet<String>>> volumeNodes) {
    Map<JsonObject, Set<String>> matching = new LinkedHashMap<>();
    query
        .selectors()
        .forEach(
            selector -> matching.put(selector, NodeAffinityMatcher.of(selector).matching(nodes)));
    Map<String, List<JsonObject>> pods = new TreeMap<>();
    List<Set<String>> allowed = new ArrayList<>(matching.values());
    volumeNodes.forEach(reach -> reach.known().ifPresent(allowed::add));
    for (String node : query.nodesToInspect(schedulable(nodes), allowed)) {
      switch (podsOn(cluster, node)) {
        case Reading.Known<List<JsonObject>>(List<JsonObject> found) -> pods.put(node, found);
        case Reading.Unknown<List<JsonObject>>(String why) -> {
          return new Reading.Unknown<>(why);
        }
      }
    }
    Set<String> missing = new TreeSet<>();
    for (String name : query.priorityClasses()) {
      switch (reader.object(
          ApiPath.clusterScoped("scheduling.k8s.io/v1", "priorityclasses", name),
          "PriorityClasses")) {
        case ReadResult.Found<JsonObject> _ -> {}
        case ReadResult.NotFound<JsonObject> _ -> missing.add(name);
        case ReadResult.Unknown<JsonObject>(String why) -> {
          return new Reading.Unknown<>(why);
        }
      }
    }
    return reader
        .items(ApiPath.collection(cluster.namespace(), "v1", "resourcequotas"))
        .map(quotas -> new SchedulingFacts(nodes, matching, pods, missing, quotas));
  }

  /**
   * Lists the unfinished pods on a Kubernetes node. If the operator is not allowed to list pods in
   * all namespaces, only the cluster's namespace is listed.
   */
  private Reading<List<JsonObject>> podsOn(ClusterKey cluster, String node) {
    String selector = "spec.nodeName=" + node + ",status.phase!=Succeeded,status.phase!=Failed";
    // Resource version 0 selects the API server's cache, which has an index by node. Otherwise each
    // request would read all pods from etcd.
    ApiPath everywhere =
        ApiPath.inAllNamespaces(ObjectKind.POD)
            .with("fieldSelector", selector)
            .with("resourceVersion", "0");
    Reading<List<JsonObject>> pods =
        switch (reader.listOfKind(everywhere, /* optional= */ true)) {
          case ReadResult.Found(JsonObject list) -> new Reading.Known<>(list.list("items").maps());
          case ReadResult.Unknown<JsonObject>(String why) -> new Reading.Unknown<>(why);
          case ReadResult.NotFound<JsonObject> _ ->
              reader.items(
                  ApiPath.collection(cluster.namespace(), "v1", "pods")
                      .with("fieldSelector", selector));
        };
    return pods.map(
        all -> all.stream().map(pod -> UncachedReader.stripped(pod).without("status")).toList());
  }

  private Reading<KubernetesNodeHealth> health(String node) {
    readyNodes.values().removeIf(one -> System.nanoTime() - one.expiresAt() >= 0);
    ReadyNode cached = readyNodes.get(node);
    if (cached != null) {
      return new Reading.Known<>(cached.health());
    }
    return switch (reader.object(ApiPath.clusterScoped("v1", "nodes", node), "Nodes")) {
      case ReadResult.Unknown<JsonObject>(String why) -> new Reading.Unknown<>(why);
      case ReadResult.NotFound<JsonObject> _ ->
          new Reading.Known<>(KubernetesNodeHealth.deleted(node));
      case ReadResult.Found(JsonObject body) -> {
        KubernetesNodeHealth health = KubernetesNodeHealth.read(body);
        if (health.state() == KubernetesNodeHealth.State.READY) {
          readyNodes.put(
              node, new ReadyNode(health, System.nanoTime() + READY_CACHE_TIME.toNanos()));
        }
        yield new Reading.Known<>(health);
      }
    };
  }

  private Reading<List<ObservedEvent>> events(ClusterKey cluster, Uid object) {
    ApiPath path = ApiPath.events(cluster.namespace(), object);
    return reader.items(path).map(all -> all.stream().map(ObservedEvent::of).toList());
  }

  private synchronized Reading<List<KubernetesNodeAddresses>> nodeAddresses() {
    if (System.nanoTime() - addressesExpireAt >= 0) {
      addresses =
          listNodesThrottled().map(all -> all.stream().map(KubernetesNodeAddresses::read).toList());
      addressesExpireAt = System.nanoTime() + ADDRESS_CACHE_TIME.toNanos();
    }
    return addresses;
  }

  private ObjectLookup lookup(ClusterKey cluster, ObjectRef ref) {
    try {
      return switch (api.get(ApiPath.of(cluster, ref))) {
        case Accepted(JsonObject body) ->
            new ObjectLookup.Found(
                ListingClusterObserver.object(ref.kind(), UncachedReader.stripped(body)));
        // A 404 names the object only if the API server knows the kind.
        case Rejected rejected when rejected.code() == NOT_FOUND ->
            rejected.isStatus() && rejected.status().text("details", "name").isPresent()
                ? new ObjectLookup.Absent()
                : new ObjectLookup.KindUnknown();
        case Rejected rejected -> new ObjectLookup.Failed(rejected.message());
        case NoResponse(Throwable cause) ->
            new ObjectLookup.Failed(KubernetesFailureMapper.describe(cause));
      };
    } catch (RuntimeException e) {
      return new ObjectLookup.Failed(String.valueOf(e));
    }
  }

  private Reading<List<JsonObject>> listNodesThrottled() {
    try {
      listings.acquire();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return new Reading.Unknown<>("interrupted while waiting to list Nodes");
    }
    try {
      return nodes();
    } finally {
      listings.release();
    }
  }

  private Reading<List<JsonObject>> nodes() {
    List<JsonObject> nodes = new ArrayList<>();
    String next = "";
    do {
      ApiPath page = new ApiPath("/api/v1/nodes").with("limit", PAGE);
      switch (reader.list(next.isEmpty() ? page : page.with("continue", next))) {
        case Reading.Unknown<JsonObject>(String why) -> {
          return new Reading.Unknown<>(why);
        }
        case Reading.Known<JsonObject>(JsonObject list) -> {
          list.list("items").maps().forEach(node -> nodes.add(slim(node)));
          next = list.text("metadata", "continue").orElse("");
        }
      }
    } while (!next.isEmpty());
    return new Reading.Known<>(nodes);
  }

  private static JsonObject slim(JsonObject node) {
    return UncachedReader.stripped(node).with("status", node.map("status").without("images"));
  }

  private static SortedSet<String> schedulable(List<JsonObject> nodes) {
    TreeSet<String> schedulable = new TreeSet<>();
    nodes.stream()
        .filter(KubernetesUnwatchedResourceReader::isSchedulable)
        .map(NodeAffinityMatcher::name)
        .forEach(schedulable::add);
    return schedulable;
  }

  private static boolean isSchedulable(JsonObject node) {
    boolean cordoned = node.text("spec", "unschedulable").equals(Optional.of("true"));
    return !cordoned && KubernetesNodeHealth.read(node).state() == KubernetesNodeHealth.State.READY;
  }

  private Reading<NodeAffinityMatcher> affinity(String volume) {
    ApiPath path = new ApiPath("/api/v1/persistentvolumes").below(volume);
    return switch (reader.object(path, "PersistentVolumes")) {
      case ReadResult.Unknown<JsonObject>(String why) -> new Reading.Unknown<>(why);
      case ReadResult.NotFound<JsonObject> _ ->
          new Reading.Unknown<>("PersistentVolume " + volume + " does not exist");
      case ReadResult.Found(JsonObject body) ->
          new Reading.Known<>(
              NodeAffinityMatcher.of(body.map("spec").map("nodeAffinity").map("required")));
    };
  }
}
