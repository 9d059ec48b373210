package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.kubernetes.EvictionApi;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.MutatingAdmission;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.TemplateResolver;
import io.acko.domain.spec.ClusterDefaults;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.EffectiveSpec;
import io.acko.domain.spec.IntOrPercent;
import io.acko.domain.spec.LifecycleSettings;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.TemplateSnapshot;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/** Compares the store with a cluster's spec, independently of the operator's policies. */
final class ExpectedState {
  private static final List<ObjectKind> NETWORK =
      List.of(ObjectKind.SERVICE, ObjectKind.NETWORK_POLICY, ObjectKind.CILIUM_NETWORK_POLICY);

  /**
   * The spec fields whose edits take effect only after a hibernated cluster resumes. Only fields
   * that this class reads are listed.
   */
  private static final List<String> HELD =
      List.of("size", "rackConfig", "aerospikeConfig", "monitoring", "podService");

  private final ObjectStore store;
  private final StoredObject cluster;
  private final ClusterSpec spec;
  private final ObjectNames names;

  ExpectedState(ObjectStore store, StoredObject cluster) {
    this.store = store;
    this.cluster = cluster;
    this.spec = inEffect(cluster);
    this.names = names(cluster);
  }

  /** Returns the spec merged with the template snapshot. */
  static ClusterSpec spec(StoredObject cluster) {
    return ClusterSpec.read(document(cluster));
  }

  /** Like {@link #spec}, as JSON. */
  static JsonObject document(StoredObject cluster) {
    JsonObject template =
        cluster
            .clusterStatus()
            .templateSnapshot()
            .map(TemplateSnapshot::spec)
            .orElse(JsonObject.EMPTY);
    return EffectiveSpec.of(cluster.spec(), template, names(cluster));
  }

  /**
   * Returns the spec that is in effect. A hibernated cluster keeps the settings that its pods last
   * ran with, except for the pod metadata and the image registry.
   */
  private static ClusterSpec inEffect(StoredObject cluster) {
    ClusterSpec requested = spec(cluster);
    ClusterStatus status = cluster.clusterStatus();
    if (!requested.lifecycle().isHibernated()
        || status.operatorState().hibernation().isEmpty()
        || status.appliedSpec().isEmpty()) {
      return requested;
    }
    JsonObject stopped = status.appliedSpec().get();
    JsonObject spec = requested.document();
    for (String field : HELD) {
      spec =
          spec.without(field).overlaidBy(JsonObject.build().put(field, stopped.get(field)).build());
    }
    String image = stopped.text("image").orElseThrow();
    return ClusterSpec.read(
        tag(image).equals(tag(requested.image())) ? spec : spec.with("image", JsonValue.of(image)));
  }

  private static String tag(String image) {
    return image.substring(image.lastIndexOf(':') + 1);
  }

  private static ObjectNames names(StoredObject cluster) {
    return new ObjectNames(new ClusterKey(cluster.key().namespace(), cluster.key().name()));
  }

  private boolean isHibernated() {
    return LifecycleSettings.in(cluster.spec()).isHibernated();
  }

  private int size() {
    return isHibernated() ? 0 : spec.size();
  }

  /** Returns the names of the pods that the spec has. */
  List<String> podNames() {
    List<String> pods = new ArrayList<>();
    for (int i = 0; i < spec.racks().size(); i++) {
      for (int ordinal = 0; ordinal < spec.rackSizes().get(i); ordinal++) {
        pods.add(names.pod(spec.racks().get(i).id(), ordinal));
      }
    }
    return pods;
  }

  /**
   * Returns the first difference from the desired state, if any.
   *
   * @param isUnsafe whether a given number of pod evictions would lose records or stop writes
   */
  Optional<String> firstDifference(IntPredicate isUnsafe) {
    return resource()
        .or(this::objects)
        .or(this::network)
        .or(this::workload)
        .or(this::pods)
        .or(() -> budget(isUnsafe))
        .or(this::phase)
        .or(this::members);
  }

  private Optional<String> members() {
    return cluster.clusterStatus().problems().stream()
        .filter(Problem::concernsPod)
        .findFirst()
        .map(missing -> "a pod still has a problem: " + missing.message());
  }

  private Optional<String> resource() {
    ClusterStatus status = cluster.clusterStatus();
    if (cluster.terminating()) {
      return Optional.of("the cluster is being deleted");
    }
    if (status.observedGeneration() != cluster.generation()) {
      return Optional.of("generation " + cluster.generation() + " is not observed");
    }
    if (cluster.annotation("acko.io/force-reconcile").isPresent()) {
      return Optional.of("the force-reconcile annotation is not handled");
    }
    if (cluster.annotation(TemplateResolver.RESYNC).isPresent()) {
      return Optional.of("the template was not resynced");
    }
    return status.breaker().isClean()
        ? Optional.empty()
        : Optional.of("the breaker is not clean: " + status.breaker());
  }

  private Optional<String> objects() {
    List<ObjectRef> all = new ArrayList<>(List.of(names.headlessService()));
    if (!spec.disruptionBudgetDisabled()) {
      all.add(names.disruptionBudget());
    }
    for (Rack rack : spec.racks()) {
      all.add(names.configMap(rack.id()));
      all.add(names.statefulSet(rack.id()));
    }
    return all.stream()
        .filter(ref -> find(ref).isEmpty())
        .findFirst()
        .map(ref -> ref + " is missing")
        .or(this::remains);
  }

  /** Requires exactly the Services and network policies that the spec and its defaults specify. */
  private Optional<String> network() {
    TreeSet<String> expected = new TreeSet<>(Set.of(names.headlessService().toString()));
    if (spec.networking().podService().isPresent()) {
      podNames().forEach(pod -> expected.add(ObjectNames.podService(pod).toString()));
    }
    if (spec.monitoring().isEnabled()) {
      expected.add(names.metricsService().toString());
    }
    spec.networking()
        .seedLoadBalancer()
        .ifPresent(_ -> expected.add(names.seedService().toString()));
    if (needsPolicy()) {
      names
          .networkPolicies(spec.networking().policyType())
          .forEach(ref -> expected.add(ref.toString()));
    }
    Set<String> there =
        NETWORK.stream()
            .flatMap(kind -> store.list(kind.kind()).stream())
            .filter(object -> object.owner().equals(Optional.of(cluster.uid())))
            .map(object -> object.key().kind() + "/" + object.key().name())
            .collect(Collectors.toCollection(TreeSet::new));
    return there.equals(expected)
        ? Optional.empty()
        : Optional.of("services and policies are " + there + ", expected " + expected);
  }

  /** From version 2 of the defaults on, pods on the pod network have a policy by default. */
  private boolean needsPolicy() {
    boolean isRecent =
        spec.racks().stream()
            .flatMap(rack -> find(names.statefulSet(rack.id())).stream())
            .map(set -> set.body().map("metadata").map("annotations"))
            .anyMatch(
                annotations -> annotations.integer(ClusterDefaults.ANNOTATION).orElse(0) >= 2);
    return spec.networking().policyEnabled().orElse(isRecent && !spec.pod().hostNetwork());
  }

  /**
   * Returns a message if the PDB's limit differs from the desired limit without a valid reason. The
   * filters after the comparison each drop a case in which a different limit is correct.
   */
  private Optional<String> budget(IntPredicate isUnsafe) {
    Optional<Problem> refusal = cluster.clusterStatus().problem(Reason.EVICTION_WOULD_LOSE_DATA);
    String cause = refusal.map(problem -> ": " + problem.message()).orElse("");

    int tolerated = ReplicationFactors.of(spec).evictable();
    JsonValue desired = spec.maxUnavailable().orElse(JsonValue.of(tolerated));
    return find(names.disruptionBudget())
        .filter(budget -> budget.owner().equals(Optional.of(cluster.uid())))
        .flatMap(budget -> maxUnavailable(budget, desired))
        .filter(most -> !most.asText().equals(desired.asText()))
        // A lower value is correct if the desired number of evictions could remove all replicas.
        .filter(most -> most.asInteger().filter(n -> n > 0 && n < spec.unavailablePods()).isEmpty())
        .filter(
            most ->
                most.asInteger()
                    .filter(
                        n ->
                            n < tolerated && (n > 0 || refusal.isPresent()) && isUnsafe.test(n + 1))
                    .isEmpty())
        // With one replica on several nodes, every eviction loses writes.
        .filter(
            _ -> spec.size() == 1 || !ReplicationFactors.of(spec).byNamespace().containsValue(1))
        // A single node would lose its records with a PVC that is being deleted.
        .filter(
            _ ->
                spec.size() > 1
                    || store.list(Kinds.PVC).stream().noneMatch(StoredObject::terminating))
        // A hibernated cluster has no pods to evict.
        .filter(_ -> !spec.disruptionBudgetDisabled() && !isHibernated())
        .map(most -> "the PDB has maxUnavailable " + most.asText().orElse("") + cause);
  }

  /**
   * Returns the PDB's limit as {@code maxUnavailable}. If the PDB has a {@code minAvailable} that
   * is equivalent to {@code desired}, returns {@code desired}.
   */
  private Optional<JsonValue> maxUnavailable(StoredObject budget, JsonValue desired) {
    if (EvictionApi.blocksAll(budget)) {
      return Optional.of(JsonValue.of(0));
    }
    int evictions = IntOrPercent.read(Optional.of(desired)).orElseThrow().roundedUp(spec.size());
    return budget
        .spec()
        .integer("minAvailable")
        .map(
            least ->
                least == Math.max(0, spec.size() - evictions)
                    ? desired
                    : JsonValue.of(spec.size() - least))
        .or(() -> budget.spec().get("maxUnavailable"));
  }

  /** Finds a StatefulSet of a removed rack. */
  private Optional<String> remains() {
    Set<String> listed =
        spec.racks().stream()
            .map(rack -> names.statefulSet(rack.id()).name())
            .collect(Collectors.toSet());
    return store.list(Kinds.STATEFUL_SET).stream()
        .filter(set -> set.owner().equals(Optional.of(cluster.uid())))
        .map(set -> set.key().name())
        .filter(name -> !listed.contains(name))
        .findFirst()
        .map(name -> name + " still exists");
  }

  private Optional<String> workload() {
    for (int i = 0; i < spec.racks().size(); i++) {
      Optional<String> lacking =
          workload(spec.racks().get(i).id(), isHibernated() ? 0 : spec.rackSizes().get(i));
      if (lacking.isPresent()) {
        return lacking;
      }
    }
    return Optional.empty();
  }

  private Optional<String> workload(int rack, int size) {
    JsonObject set = find(names.statefulSet(rack)).orElseThrow().spec();
    Optional<Integer> replicas = set.get("replicas").flatMap(JsonValue::asInteger);
    if (!replicas.equals(Optional.of(size))) {
      return Optional.of("replicas of rack " + rack + " are " + replicas + ", expected " + size);
    }
    JsonObject template = set.map("template");
    boolean image =
        template.map("spec").list("containers").maps().stream()
            .anyMatch(one -> MutatingAdmission.requestedImage(one).equals(spec.image()));
    boolean labels =
        spec.pod().metadata().labels().entrySet().stream()
            .allMatch(label -> has(template.map("metadata").map("labels"), label));
    boolean config =
        find(names.configMap(rack))
            .orElseThrow()
            .written()
            .text("data", "aerospike.conf")
            .filter(text -> text.contains("proto-fd-max " + files()))
            .isPresent();
    return image && labels && config
        ? Optional.empty()
        : Optional.of("image, labels, config up to date: " + image + labels + config);
  }

  private String files() {
    return spec.document().text("aerospikeConfig", "service", "proto-fd-max").orElse("");
  }

  private static boolean has(JsonObject labels, Map.Entry<String, String> label) {
    return labels.text(label.getKey()).equals(Optional.of(label.getValue()));
  }

  private Optional<String> pods() {
    Set<Optional<Uid>> sets =
        spec.racks().stream()
            .map(rack -> find(names.statefulSet(rack.id())).map(StoredObject::uid))
            .collect(Collectors.toSet());
    List<StoredObject> pods =
        store.list(Kinds.POD).stream().filter(pod -> sets.contains(pod.owner())).toList();
    long ready = pods.stream().filter(pod -> pod.pod().ready() && !pod.terminating()).count();
    return ready == size() && pods.size() == size()
        ? pods.stream().flatMap(pod -> outdated(pod).stream()).findFirst()
        : Optional.of(ready + " of " + pods.size() + " pods are ready, expected " + size());
  }

  private Optional<String> outdated(StoredObject pod) {
    return pod.spec().list("containers").maps().stream()
            .anyMatch(one -> MutatingAdmission.requestedImage(one).equals(spec.image()))
        ? Optional.empty()
        : Optional.of(pod.key().name() + " runs a different image");
  }

  private Optional<String> phase() {
    ClusterStatus status = cluster.clusterStatus();
    return status
            .phase()
            .equals(Optional.of(isHibernated() ? ClusterPhase.HIBERNATED : ClusterPhase.COMPLETED))
        ? Optional.empty()
        : Optional.of("the phase is " + status.phase() + ": " + status.phaseReason());
  }

  private Optional<StoredObject> find(ObjectRef ref) {
    return store
        .get(ObjectKey.of(cluster.key().namespace(), ref))
        .filter(object -> object.owner().equals(Optional.of(cluster.uid())))
        .filter(object -> !object.terminating());
  }
}
