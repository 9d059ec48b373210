package io.acko.adapters.simulation.kubernetes;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.WriteResponse.Accepted;
import io.acko.adapters.simulation.kubernetes.WriteResponse.Rejected;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.Uid;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The simulated API server and etcd, with one resourceVersion counter for all objects. */
public final class ObjectStore {
  private final SimulationEngine engine;
  private final RandomStream uids;
  private final Map<String, TreeMap<ObjectKey, StoredObject>> kinds = new TreeMap<>();
  private final AdmissionChain admission = new AdmissionChain();
  private final ChangeNotifier notifier = new ChangeNotifier();
  private long version = 1000;
  private boolean inDryRun;
  private boolean assignsBalancerAddresses = true;

  public ObjectStore(SimulationEngine engine) {
    this.engine = engine;
    this.uids = engine.seed().stream("uids");
  }

  /** Adds a check that can reject creates and updates, as a validating webhook does. */
  public void admit(AdmissionHook hook) {
    admission.addHook(hook);
  }

  /** Applies a restriction to every write until it is lifted. */
  public void impose(Restriction restriction) {
    admission.impose(restriction);
  }

  public void lift(Restriction restriction) {
    admission.lift(restriction);
  }

  /** Returns whether any restriction is imposed. */
  public boolean hasRestrictions() {
    return admission.hasRestrictions();
  }

  /** Adds a mutating webhook. It runs after fields are assigned to managers, before validation. */
  public void mutate(BiFunction<ObjectKey, JsonObject, JsonObject> mutation) {
    admission.addMutation(mutation);
  }

  /** Adds a listener. Listeners are called in registration order. */
  public void listen(StoreChange.Listener listener) {
    notifier.add(listener);
  }

  /** Returns the latest resourceVersion. */
  public long version() {
    return version;
  }

  public Optional<StoredObject> get(ObjectKey key) {
    return Optional.ofNullable(ofKind(key.kind()).get(key));
  }

  /** All objects of a kind, sorted by namespace and name. */
  public Collection<StoredObject> list(String kind) {
    return ofKind(kind).values();
  }

  public List<StoredObject> everything() {
    return kinds.values().stream().flatMap(all -> all.values().stream()).toList();
  }

  public WriteResponse create(StoreWriter by, ObjectKey key, JsonObject body) {
    return create(by, by.toString(), key, body);
  }

  /** Creates an object whose fields all belong to the given field manager. */
  public WriteResponse create(StoreWriter by, String manager, ObjectKey key, JsonObject body) {
    return validated(
        creation(by, key, body),
        next ->
            add(
                by,
                key,
                next,
                FieldOwners.NONE.edited(key.kind(), manager, JsonObject.EMPTY, next)));
  }

  /** Server-side apply; without an expected UID the object must not exist yet. */
  public WriteResponse apply(
      StoreWriter by, ObjectKey key, JsonObject body, Optional<Uid> expected) {
    return apply(by, key, body, new WriteCondition(expected, Optional.empty()));
  }

  /** Server-side apply with preconditions. */
  public WriteResponse apply(
      StoreWriter by, ObjectKey key, JsonObject body, WriteCondition expected) {
    if (expected.uid().isEmpty() && get(key).isPresent()) {
      return create(by, key, body);
    }
    return apply(by, new ApplyRequest(by.toString(), /* force= */ true, body), key, expected);
  }

  public WriteResponse apply(
      StoreWriter by, ApplyRequest what, ObjectKey key, WriteCondition expected) {
    String kind = key.kind();
    Optional<StoredObject> found = get(key);
    if (found.isEmpty()) {
      FieldOwners.ApplyResult fresh =
          FieldOwners.NONE.applied(kind, what.manager(), JsonObject.EMPTY, what.body());
      return expected.uid().isPresent()
          ? Rejected.because(409, "Conflict", key + " with that uid does not exist")
          : validated(creation(by, key, what.body()), next -> add(by, key, next, fresh.after()));
    }
    StoredObject live = found.get();
    FieldOwners.ApplyResult applied =
        live.owners().applied(kind, what.manager(), live.written(), what.body());
    if (!what.force() && !applied.conflicts().isEmpty()) {
      return Rejected.withCause(
          409,
          "Conflict",
          FieldOwners.CONFLICT,
          key + ": conflicts with other field managers: " + applied.conflicts());
    }
    if (!expected.isMetBy(live)) {
      return Rejected.because(409, "Conflict", key + " has a different UID or resourceVersion");
    }
    JsonObject merged = FieldMerge.apply(kind, live.written(), what.body(), applied.dropped());
    return validated(
        new WriteRequest(by, key, found, ApiDefaults.withDefaults(kind, merged)),
        next -> replace(by, live, live.ownedBy(applied.after()), next));
  }

  /** Returns the validation error that an apply would cause, if any. */
  public Optional<Rejected> review(StoreWriter by, ObjectKey key, JsonObject body) {
    JsonObject merged =
        get(key)
            .map(live -> FieldMerge.apply(key.kind(), live.written(), body, new TreeSet<>()))
            .orElse(body);
    WriteRequest request =
        new WriteRequest(by, key, get(key), ApiDefaults.withDefaults(key.kind(), merged));
    return admission.rejection(admission.mutated(request), used(request));
  }

  /** Returns why admission or validation would refuse a create, even if the name is taken. */
  public Optional<Rejected> reviewCreate(StoreWriter by, ObjectKey key, JsonObject body) {
    WriteRequest request = creation(by, key, body);
    return admission.rejection(admission.mutated(request), used(request));
  }

  /**
   * Returns why the API server would refuse to create an object now, if the present object of that
   * name were gone. The simulator uses this to check whether the replacement of a pod would be
   * admitted.
   */
  public Optional<Rejected> reviewSuccessor(StoreWriter by, ObjectKey key, JsonObject body) {
    WriteRequest request = creation(by, key, body);
    int others = used(request) - (get(key).isPresent() ? 1 : 0);
    return admission.rejection(admission.mutated(request), others);
  }

  /** Runs a write as a dry run. */
  public WriteResponse dryRun(Supplier<WriteResponse> write) {
    long before = version;
    inDryRun = true;
    try {
      return write.get();
    } finally {
      inDryRun = false;
      version = before;
    }
  }

  /** Updates metadata and spec. */
  public WriteResponse edit(
      StoreWriter by, ObjectKey key, WriteCondition expected, UnaryOperator<JsonObject> change) {
    return edit(by, by.toString(), key, expected, change);
  }

  /** Updates metadata and spec. The field manager takes ownership of the changed fields. */
  public WriteResponse edit(
      StoreWriter by,
      String manager,
      ObjectKey key,
      WriteCondition expected,
      UnaryOperator<JsonObject> change) {
    Optional<Rejected> rejection = rejection(key, expected);
    if (rejection.isPresent()) {
      return rejection.get();
    }
    StoredObject live = get(key).orElseThrow();
    JsonObject filled = ApiDefaults.withDefaults(key.kind(), change.apply(live.written()));
    FieldOwners owners = live.owners().edited(key.kind(), manager, live.written(), filled);
    return validated(
        new WriteRequest(by, key, Optional.of(live), filled),
        next -> replace(by, live, next.equals(live.written()) ? live : live.ownedBy(owners), next));
  }

  /** Sets the initial status of a new object without changing its resourceVersion. */
  public WriteResponse setInitialStatus(StoredObject fresh, ObjectStatus status) {
    StoredObject created = fresh.withStatus(status, fresh.version());
    ofKind(created.key().kind()).put(created.key(), created);
    return new Accepted(created, /* changed= */ true);
  }

  /** Updates the status subresource. */
  public WriteResponse updateStatus(
      StoreWriter by, ObjectKey key, WriteCondition expected, ObjectStatus status) {
    Optional<Rejected> rejection = rejection(key, expected);
    if (rejection.isPresent()) {
      return rejection.get();
    }
    StoredObject live = get(key).orElseThrow();
    if (live.status().equals(status)) {
      return new Accepted(live, /* changed= */ false);
    }
    return accept(StoreChange.Kind.MODIFIED, by, live, live.withStatus(status, ++version));
  }

  /** Deletes an object, or marks it as terminating if it has finalizers or is a scheduled pod. */
  public WriteResponse delete(StoreWriter by, ObjectKey key, WriteCondition expected) {
    Optional<Rejected> rejection = rejection(key, expected);
    if (rejection.isPresent()) {
      return rejection.get();
    }
    StoredObject live = get(key).orElseThrow();
    boolean held =
        !live.finalizers().isEmpty()
            || (key.kind().equals(Kinds.POD) && !live.pod().node().isEmpty());
    if (!held) {
      return remove(by, live);
    }
    return live.terminating()
        ? new Accepted(live, /* changed= */ false)
        : accept(StoreChange.Kind.MODIFIED, by, live, live.deleted(engine.now(), ++version));
  }

  /**
   * Deletes a pod with a grace period of zero, so without waiting for its kubelet. Only a finalizer
   * keeps the pod. If the pod was terminating already, a watch sees its grace period drop to zero
   * before the pod disappears.
   */
  public WriteResponse deleteByForce(StoreWriter by, ObjectKey key, WriteCondition expected) {
    Optional<Rejected> rejection = rejection(key, expected);
    if (rejection.isPresent()) {
      return rejection.get();
    }
    StoredObject live = get(key).orElseThrow();
    boolean held = !live.finalizers().isEmpty();
    // A simulated server stops cleanly once its pod is terminating, but this one must be killed.
    if (!held && !live.terminating()) {
      return remove(by, live);
    }
    if (live.body().map("metadata").has("deletionGracePeriodSeconds", "0")) {
      return held ? new Accepted(live, /* changed= */ false) : remove(by, live);
    }
    Accepted marked =
        accept(StoreChange.Kind.MODIFIED, by, live, live.deletedByForce(engine.now(), ++version));
    return held ? marked : get(key).map(latest -> remove(by, latest)).orElse(marked);
  }

  /** Removes a pod whose containers have terminated. */
  public void finish(StoreWriter by, ObjectKey key, Uid uid) {
    get(key).filter(live -> live.uid().equals(uid)).ifPresent(live -> remove(by, live));
  }

  /** Patches a pod's subresource {@code resize}, which may change the resources of containers. */
  public WriteResponse resize(
      StoreWriter by, ObjectKey key, WriteCondition expected, JsonObject patch) {
    Optional<Rejected> rejection = rejection(key, expected);
    if (rejection.isPresent()) {
      return rejection.get();
    }
    StoredObject live = get(key).orElseThrow();
    JsonObject resized = PendingResize.patched(live.written(), patch);
    PendingResize pending =
        new PendingResize(PendingResize.inEffect(live), /* isDeferred= */ false);
    StoredObject base =
        live.withStatus(live.pod().withResize(Optional.of(pending)), live.version());
    // Admission compares the pod with itself, so that the new resources are no forbidden update.
    return validated(
        new WriteRequest(by, key, Optional.of(live.rewritten(resized, live.version())), resized),
        next -> replace(by, live, base, next));
  }

  private Optional<Rejected> rejection(ObjectKey key, WriteCondition expected) {
    Optional<StoredObject> live = get(key);
    if (live.isEmpty()) {
      return Optional.of(Rejected.because(404, "NotFound", key + " not found"));
    }
    return expected.isMetBy(live.get())
        ? Optional.empty()
        : Optional.of(Rejected.because(409, "Conflict", key + " has changed"));
  }

  private static WriteRequest creation(StoreWriter by, ObjectKey key, JsonObject body) {
    return new WriteRequest(by, key, Optional.empty(), ApiDefaults.withDefaults(key.kind(), body));
  }

  private WriteResponse validated(WriteRequest sent, Storing storing) {
    WriteRequest request = admission.mutated(sent);
    Optional<Rejected> rejection = admission.rejection(request, used(request));
    return rejection.isPresent() ? rejection.get() : storing.store(withAssignedAddress(request));
  }

  void setAssignsBalancerAddresses(boolean assigns) {
    assignsBalancerAddresses = assigns;
  }

  /** Returns whether this Service has a load balancer address, or would get one. */
  boolean getsBalancerAddress(ObjectKey service) {
    return assignsBalancerAddresses
        || get(service).filter(stored -> stored.written().has("status")).isPresent();
  }

  /**
   * Removes the address that {@link ApiDefaults} gives a LoadBalancer, if the provider has none.
   */
  private JsonObject withAssignedAddress(WriteRequest request) {
    boolean staysPending =
        request.kind().equals(Kinds.SERVICE) && !getsBalancerAddress(request.key());
    return staysPending ? request.object().without("status") : request.object();
  }

  /** Returns how many objects a quota on the request's kind counts. */
  private int used(WriteRequest request) {
    int ofJobs = request.kind().equals(Kinds.POD) ? list(Kinds.JOB_POD).size() : 0;
    return list(request.kind()).size() + ofJobs;
  }

  /**
   * Stores a new object. As in Kubernetes, a duplicate name is detected only here, so an admission
   * error takes precedence over AlreadyExists.
   */
  private WriteResponse add(StoreWriter by, ObjectKey key, JsonObject next, FieldOwners owners) {
    if (get(key).isPresent()) {
      return Rejected.because(409, "AlreadyExists", key + " already exists");
    }
    Uid uid = new Uid(Long.toHexString(uids.next()));
    StoredObject fresh =
        StoredObject.created(
                key, uid, engine.now(), ++version, ApiDefaults.onCreate(key.kind(), next))
            .ownedBy(owners);
    return accept(StoreChange.Kind.ADDED, by, fresh, fresh);
  }

  private WriteResponse replace(
      StoreWriter by, StoredObject live, StoredObject base, JsonObject next) {
    if (next.equals(live.written()) && base.owners().isSameAs(live.owners())) {
      return new Accepted(live, /* changed= */ false);
    }
    StoredObject after = base.rewritten(next, ++version);
    return after.terminating() && after.finalizers().isEmpty()
        ? remove(by, after)
        : accept(StoreChange.Kind.MODIFIED, by, live, after);
  }

  private WriteResponse remove(StoreWriter by, StoredObject live) {
    return accept(StoreChange.Kind.DELETED, by, live, live.atVersion(++version));
  }

  private Accepted accept(
      StoreChange.Kind kind, StoreWriter by, StoredObject before, StoredObject after) {
    if (inDryRun) {
      return new Accepted(after, /* changed= */ true);
    }
    if (kind == StoreChange.Kind.DELETED) {
      ofKind(after.key().kind()).remove(after.key());
    } else {
      ofKind(after.key().kind()).put(after.key(), after);
    }
    engine.addTrace(by.toString(), kind.name(), after.key() + "@" + after.version());
    notifier.publish(new StoreChange(kind, by, before, after));
    return new Accepted(after, /* changed= */ true);
  }

  private Map<ObjectKey, StoredObject> ofKind(String kind) {
    return kinds.computeIfAbsent(kind, _ -> new TreeMap<>());
  }

  /**
   * A server-side apply request.
   *
   * @param force whether to take over fields from other managers
   */
  public record ApplyRequest(String manager, boolean force, JsonObject body) {}

  private interface Storing {
    WriteResponse store(JsonObject next);
  }
}
