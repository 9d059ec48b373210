package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable version of an object. {@link #written} holds metadata and spec; server-managed
 * fields are kept separately.
 */
public final class StoredObject {
  /** The image prefix of a registry from which nothing can be pulled. */
  public static final String EMPTY_REGISTRY = "absent.example/";

  private static final Pattern SAFE_SYSCTL =
      Pattern.compile(
          "kernel\\.shm_rmid_forced|net\\.ipv4\\.(ip_local_(port_range|reserved_ports)"
              + "|ip_unprivileged_port_start|ping_group_range"
              + "|tcp_(syncookies|fin_timeout|keepalive_\\w+|[rw]mem))");

  private static final Pattern EXPORTER_LABEL =
      Pattern.compile("(^|,)(cluster_name|service|build)=");

  /** The name of a Secret, ConfigMap, service account or priority class that does not exist. */
  public static final String ABSENT = "absent";

  private static final int DEFAULT_GRACE_PERIOD_SECONDS = 30;

  private final ObjectKey key;
  private final Uid uid;
  private final Instant createdAt;
  private final long version;
  private final long generation;
  private final Optional<Deletion> deletion;
  private final JsonObject written;
  private final FieldOwners owners;
  private final ObjectStatus status;
  private final Optional<Uid> owner;
  private final Map<Function<?, ?>, Object> converted = new ConcurrentHashMap<>(2);
  private @Nullable JsonObject body;

  private StoredObject(
      ObjectKey key,
      Uid uid,
      Instant createdAt,
      long version,
      long generation,
      Optional<Deletion> deletion,
      JsonObject written,
      FieldOwners owners,
      ObjectStatus status) {
    this.key = key;
    this.uid = uid;
    this.createdAt = createdAt;
    this.version = version;
    this.generation = generation;
    this.deletion = deletion;
    this.written = written;
    this.owners = owners;
    this.status = status;
    this.owner = controller(written);
  }

  static StoredObject created(
      ObjectKey key, Uid uid, Instant createdAt, long version, JsonObject written) {
    ObjectStatus status = ObjectStatus.initial(key.kind());
    long first = Kinds.WITH_GENERATION.contains(key.kind()) ? 1 : 0;
    return new StoredObject(
        key, uid, createdAt, version, first, Optional.empty(), written, FieldOwners.NONE, status);
  }

  StoredObject ownedBy(FieldOwners known) {
    return new StoredObject(
        key, uid, createdAt, version, generation, deletion, written, known, status);
  }

  /** Returns the object with new content. Here and below, {@code at} is the new resourceVersion. */
  StoredObject rewritten(JsonObject next, long at) {
    boolean specChanged = !next.without("metadata").equals(written.without("metadata"));
    return new StoredObject(
        key,
        uid,
        createdAt,
        at,
        specChanged ? counted() : generation,
        deletion,
        next,
        owners,
        status);
  }

  StoredObject withStatus(ObjectStatus next, long at) {
    return new StoredObject(key, uid, createdAt, at, generation, deletion, written, owners, next);
  }

  /** Returns the object as terminating. */
  StoredObject deleted(Instant when, long at) {
    return deleted(new Deletion(when, gracePeriodSeconds()), at);
  }

  /** Returns the object as terminating without a grace period, even if it has had one before. */
  StoredObject deletedByForce(Instant when, long at) {
    return deleted(new Deletion(deletedAt().orElse(when), 0), at);
  }

  private StoredObject deleted(Deletion next, long at) {
    long counted = terminating() ? generation : counted();
    return new StoredObject(
        key, uid, createdAt, at, counted, Optional.of(next), written, owners, status);
  }

  /** Returns how long this pod may take to stop after a normal deletion. */
  public int gracePeriodSeconds() {
    return spec().integer("terminationGracePeriodSeconds").orElse(DEFAULT_GRACE_PERIOD_SECONDS);
  }

  /** Returns the next generation, or 0 for kinds without a generation. */
  private long counted() {
    return generation == 0 ? 0 : generation + 1;
  }

  StoredObject atVersion(long at) {
    return new StoredObject(key, uid, createdAt, at, generation, deletion, written, owners, status);
  }

  public ObjectKey key() {
    return key;
  }

  public Uid uid() {
    return uid;
  }

  public Instant createdAt() {
    return createdAt;
  }

  public long version() {
    return version;
  }

  public ResourceVersion resourceVersion() {
    return new ResourceVersion(Long.toString(version));
  }

  /** Returns {@code metadata.generation}, or 0 for kinds without one. */
  public long generation() {
    return generation;
  }

  public boolean terminating() {
    return deletion.isPresent();
  }

  public Optional<Instant> deletedAt() {
    return deletion.map(Deletion::requestedAt);
  }

  public JsonObject written() {
    return written;
  }

  FieldOwners owners() {
    return owners;
  }

  public ObjectStatus status() {
    return status;
  }

  /** The UID of the controlling owner. */
  public Optional<Uid> owner() {
    return owner;
  }

  /** Returns the pod status, or {@link PodState#PENDING} for other kinds. */
  public PodState pod() {
    return status instanceof PodState pod ? pod : PodState.PENDING;
  }

  /** Returns the cluster status, or an empty status for other kinds. */
  public ClusterStatus clusterStatus() {
    return status instanceof ObjectStatus.OfCluster(var known) ? known : ClusterStatus.NONE;
  }

  public JsonObject metadata() {
    return written.map("metadata");
  }

  public JsonObject spec() {
    return written.map("spec");
  }

  /** Returns {@code spec.replicas} of a StatefulSet, or 0 if it is not set. */
  public int replicas() {
    return spec().get("replicas").flatMap(JsonValue::asInteger).orElse(0);
  }

  public Optional<String> label(String name) {
    return metadata().text("labels", name);
  }

  public Optional<String> annotation(String name) {
    return metadata().text("annotations", name);
  }

  public SortedSet<String> finalizers() {
    return new TreeSet<>(metadata().list("finalizers").texts());
  }

  /**
   * Converts this version of the object once, as an informer cache does.
   *
   * @param converter must be the same instance in every call, because the result is cached under it
   */
  @SuppressWarnings("unchecked") // Each entry was produced by its key.
  public <T> T as(Function<StoredObject, T> converter) {
    return (T) converted.computeIfAbsent(converter, _ -> converter.apply(this));
  }

  /** Returns the object as the API server would serialize it. */
  public JsonObject body() {
    JsonObject known = body;
    if (known == null) {
      known = print();
      body = known;
    }
    return known;
  }

  private JsonObject print() {
    JsonObject metadata =
        metadata()
            .with("uid", JsonValue.of(uid.text()))
            .with("resourceVersion", JsonValue.of(Long.toString(version)));
    if (deletion.isPresent()) {
      metadata =
          metadata.with("deletionTimestamp", JsonValue.of(deletion.get().requestedAt().toString()));
      if (key.kind().equals(Kinds.POD)) {
        metadata =
            metadata.with(
                "deletionGracePeriodSeconds", JsonValue.of(deletion.get().gracePeriodSeconds()));
      }
    }
    if (Kinds.WITH_CREATION_TIME.contains(key.kind())) {
      metadata = metadata.with("creationTimestamp", JsonValue.of(createdAt.toString()));
    }
    JsonObject whole =
        written.with(
            "metadata",
            generation == 0 ? metadata : metadata.with("generation", JsonValue.of(generation)));
    // The address of a load balancer is part of the written Service, because ApiDefaults sets it.
    return status instanceof ObjectStatus.Fields(JsonObject fields)
        ? whole.with("status", written.map("status").overlaidBy(fields))
        : whole;
  }

  private static Optional<Uid> controller(JsonObject written) {
    for (JsonObject reference : written.map("metadata").list("ownerReferences").maps()) {
      if (reference.text("controller").equals(Optional.of("true"))) {
        return reference.text("uid").map(Uid::new);
      }
    }
    return Optional.empty();
  }

  /** Returns the names of the PVCs that a pod mounts. */
  public List<String> pvcNames() {
    return spec().list("volumes").maps().stream()
        .flatMap(volume -> volume.text("persistentVolumeClaim", "claimName").stream())
        .toList();
  }

  /** Returns the first container of this pod whose image is in {@link #EMPTY_REGISTRY}. */
  public Optional<JsonObject> unpullableContainer() {
    return Stream.concat(spec().objects("containers"), spec().objects("initContainers"))
        .filter(StoredObject::isUnpullable)
        .findFirst();
  }

  static boolean isUnpullable(JsonObject container) {
    return MutatingAdmission.requestedImage(container).startsWith(EMPTY_REGISTRY);
  }

  /**
   * Returns whether the exporter crashes. Version 1.16.1 crashes at a scrape if it is configured
   * with a label that it also sets itself. A preflight pod is scraped only if it has a scrape
   * container. Prometheus scrapes all other pods.
   */
  public boolean hasCrashingExporter() {
    List<JsonObject> containers = spec().list("containers").maps();
    boolean clashes =
        containers.stream()
            .filter(one -> one.has("name", ObjectNames.EXPORTER_CONTAINER))
            .flatMap(one -> one.objects("env"))
            .filter(one -> one.has("name", "METRIC_LABELS"))
            .anyMatch(one -> EXPORTER_LABEL.matcher(one.text("value").orElse("")).find());
    return clashes
        && (!isPreflightPod()
            || containers.stream().anyMatch(one -> one.has("name", ObjectNames.SCRAPE_CONTAINER)));
  }

  /** Returns whether this pod has a volume from an {@link #ABSENT} Secret or ConfigMap. */
  boolean mountsAbsentObject() {
    return spec()
        .objects("volumes")
        .anyMatch(
            volume ->
                volume.map("secret").has("secretName", ABSENT)
                    || volume.map("configMap").has("name", ABSENT));
  }

  /** Returns the first sysctl of the pod that a kubelet with default settings does not allow. */
  Optional<String> forbiddenSysctl() {
    return spec()
        .map("securityContext")
        .objects("sysctls")
        .flatMap(sysctl -> sysctl.text("name").stream())
        .filter(name -> !SAFE_SYSCTL.matcher(name).matches())
        .findFirst();
  }

  /** Returns whether this is a preflight pod, which holds no data and belongs to no StatefulSet. */
  public boolean isPreflightPod() {
    return key.kind().equals(Kinds.POD)
        && spec().text("restartPolicy").equals(Optional.of("Never"))
        && label(ObjectNames.INSTANCE_LABEL).isEmpty();
  }

  /** A requested deletion. Its grace period has a meaning only for a pod. */
  private record Deletion(Instant requestedAt, int gracePeriodSeconds) {}
}
