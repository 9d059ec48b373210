package io.acko.adapters.simulation.kubernetes;

import io.acko.adapters.simulation.kubernetes.WriteResponse.Rejected;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.Quantity;
import io.acko.domain.manifest.SchedulingConstraints;
import io.acko.domain.spec.ObjectKind;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A setting of the Kubernetes cluster that makes the API server refuse valid objects. An
 * administrator can lift it without a change of any spec. The codes and messages are those of
 * Kubernetes 1.34.
 *
 * @param kind the kind of the objects that it applies to
 * @param quota how many of these objects {@link Type#QUOTA_EXCEEDED} allows
 */
public record Restriction(Type type, String kind, int quota) {

  private static final String CPU_LIMIT = "200m";
  private static final String WEBHOOK = "policy.example.com";
  private static final List<String> ANY_KIND =
      List.of(Kinds.POD, Kinds.STATEFUL_SET, Kinds.CONFIG_MAP, Kinds.SERVICE);

  /** The types, in the order in which the API server runs their admission plugins. */
  public enum Type {
    /**
     * A LimitRange gives containers a CPU limit of 200m, which makes a pod invalid if its CPU
     * request is higher.
     */
    LIMIT_RANGE_DEFAULT(List.of(Kinds.POD)),
    /** A LimitRange requires pods to have a CPU limit of at most 200m. */
    LIMIT_RANGE_MAXIMUM(List.of(Kinds.POD)),
    SERVICE_ACCOUNT_MISSING(List.of(Kinds.POD)),
    /** The level {@code restricted}. Only the rule about privilege escalation is simulated. */
    POD_SECURITY(List.of(Kinds.POD)),
    /** No StorageClass allows volume expansion. */
    STORAGE_CLASS_FIXED(List.of(Kinds.PVC)),
    /**
     * A policy adds an image pull secret to pods, even in updates. That field is immutable, so a
     * pod that was created before the policy can no longer be patched.
     */
    POD_UPDATES_MUTATED(List.of(Kinds.POD)),
    /** A webhook adds a container that mounts a volume which the pod does not have. */
    FAULTY_INJECTOR(List.of(Kinds.POD)),
    POLICY_DENIES(ANY_KIND),
    /**
     * Like Gatekeeper's stock policy for a PDB, it denies the number 0 as {@code maxUnavailable}.
     */
    PDB_ZERO_DENIED(List.of(ObjectKind.POD_DISRUPTION_BUDGET.kind())),
    /** A policy denies every PDB that allows no eviction, however that is written. */
    CLOSED_PDB_DENIED(List.of(ObjectKind.POD_DISRUPTION_BUDGET.kind())),
    WEBHOOK_DENIES(ANY_KIND),
    WEBHOOK_DOWN(ANY_KIND),
    /** A ResourceQuota on {@code limits.memory} refuses containers without such a limit. */
    QUOTA_REQUIRES_LIMITS(List.of(Kinds.POD)),
    /** A ResourceQuota limits the number of objects. */
    QUOTA_EXCEEDED(List.of(Kinds.POD, Kinds.PVC, Kinds.STATEFUL_SET, Kinds.CONFIG_MAP));

    @SuppressWarnings("ImmutableEnumChecker") // The lists come from List.of.
    private final List<String> kinds;

    Type(List<String> kinds) {
      this.kinds = kinds;
    }

    /** Returns the kinds of a cluster's objects that such a restriction commonly applies to. */
    public List<String> kinds() {
      return kinds;
    }

    /** Returns the restriction for one kind. If it is a quota, it allows no object. */
    public Restriction on(String kind) {
      return new Restriction(this, kind, /* quota= */ 0);
    }
  }

  /** Returns the object after this restriction's part of mutating admission. */
  JsonObject mutated(WriteRequest request) {
    JsonObject spec = request.spec();
    JsonObject changed =
        switch (type) {
          case LIMIT_RANGE_DEFAULT ->
              request.isCreate()
                  ? MutatingAdmission.eachContainer(spec, Restriction::withDefaultLimit)
                  : spec;
          case FAULTY_INJECTOR -> request.isCreate() ? withFaultyAgent(spec) : spec;
          case POD_UPDATES_MUTATED ->
              spec.with("imagePullSecrets", JsonArray.of(JsonObject.of("name", "mirror")));
          default -> spec;
        };
    return changed.equals(spec) ? request.object() : request.object().with("spec", changed);
  }

  /**
   * Returns the answer of this restriction's part of validating admission.
   *
   * @param used how many objects of the kind a quota counts already
   */
  Optional<Rejected> rejection(WriteRequest request, int used) {
    Optional<WriteRequest> create = Optional.of(request).filter(WriteRequest::isCreate);
    return switch (type) {
      // These types only mutate the pod. Validation then refuses the result.
      case LIMIT_RANGE_DEFAULT, FAULTY_INJECTOR, POD_UPDATES_MUTATED -> Optional.empty();
      case LIMIT_RANGE_MAXIMUM -> create.flatMap(Restriction::aboveMaximum);
      case SERVICE_ACCOUNT_MISSING -> create.map(Restriction::serviceAccountNotFound);
      case POD_SECURITY -> create.flatMap(Restriction::privilegeEscalation);
      case STORAGE_CLASS_FIXED -> resize(request);
      case POLICY_DENIES -> Optional.of(deniedByPolicy(request));
      case PDB_ZERO_DENIED -> deniedPdb(request.spec().has("maxUnavailable", "0"));
      case CLOSED_PDB_DENIED -> deniedPdb(EvictionApi.blocksAll(request.spec()));
      case WEBHOOK_DENIES -> Optional.of(deniedByWebhook());
      case WEBHOOK_DOWN -> Optional.of(webhookDown());
      case QUOTA_REQUIRES_LIMITS -> create.flatMap(Restriction::missingLimits);
      case QUOTA_EXCEEDED -> create.filter(_ -> used >= quota).map(one -> exceeded(one, used));
    };
  }

  static Rejected serviceAccountNotFound(WriteRequest request) {
    String name = request.spec().nonEmptyText("serviceAccountName").orElse("default");
    return request.forbidden(
        "error looking up service account %s/%s: serviceaccount \"%s\" not found"
            .formatted(request.key().namespace(), name, name));
  }

  private static JsonObject withDefaultLimit(JsonObject container) {
    JsonObject limits = JsonObject.of("limits", JsonObject.of("cpu", CPU_LIMIT));
    return JsonObject.of("resources", limits).overlaidBy(container);
  }

  private static JsonObject withFaultyAgent(JsonObject spec) {
    JsonObject mount = JsonObject.of("name", "agent-certs");
    JsonObject agent = JsonObject.of("name", "agent").with("volumeMounts", JsonArray.of(mount));
    return spec.with(
        "containers",
        JsonArray.of(Stream.concat(spec.objects("containers"), Stream.of(agent)).toList()));
  }

  private static Optional<Rejected> aboveMaximum(WriteRequest request) {
    String maximum = "maximum cpu usage per Pod is " + CPU_LIMIT;
    BigDecimal limit = SchedulingConstraints.read(request.spec()).limits().get("cpu");
    if (limit == null) {
      return Optional.of(request.forbidden(maximum + ".  No limit is specified"));
    }
    return Optional.of(limit.toPlainString())
        .filter(text -> Quantity.isLarger(text, CPU_LIMIT))
        .map(text -> request.forbidden(maximum + ", but limit is " + text));
  }

  private static Optional<Rejected> privilegeEscalation(WriteRequest request) {
    return containers(
            request, one -> !one.map("securityContext").has("allowPrivilegeEscalation", "false"))
        .map(
            names ->
                request.forbidden(
                    "violates PodSecurity \"restricted:latest\": allowPrivilegeEscalation != false"
                        + " (container \""
                        + names
                        + "\" must set securityContext.allowPrivilegeEscalation=false)"));
  }

  private static Optional<Rejected> missingLimits(WriteRequest request) {
    return containers(request, one -> one.at("resources", "limits", "memory").isEmpty())
        .map(
            names ->
                request.forbidden("failed quota: team: must specify limits.memory for: " + names));
  }

  /** Returns the names of the matching containers, or empty if no container matches. */
  private static Optional<String> containers(WriteRequest request, Predicate<JsonObject> matches) {
    String names =
        Stream.of("initContainers", "containers")
            .flatMap(request.spec()::objects)
            .filter(matches)
            .flatMap(one -> one.text("name").stream())
            .collect(Collectors.joining(","));
    return Optional.of(names).filter(text -> !text.isEmpty());
  }

  private static Optional<Rejected> resize(WriteRequest request) {
    return request
        .old()
        .filter(old -> Quantity.isLarger(storage(request.spec()), storage(old.spec())))
        .map(
            _ ->
                request.forbidden(
                    "only dynamically provisioned pvc can be resized and the storageclass that"
                        + " provisions the pvc must support resize"));
  }

  private static String storage(JsonObject claimSpec) {
    return claimSpec.text("resources", "requests", "storage").orElse("0");
  }

  /** Returns 422 Invalid, which Kubernetes uses when the denying policy specifies no reason. */
  private static Rejected deniedByPolicy(WriteRequest request) {
    String why =
        "ValidatingAdmissionPolicy 'freeze' with binding 'freeze' denied request: change freeze";
    return Rejected.because(422, "Invalid", request.forbidden(why).message());
  }

  private static Rejected deniedByWebhook() {
    return Rejected.because(
        400, "", "admission webhook \"" + WEBHOOK + "\" denied the request: change freeze");
  }

  private static Optional<Rejected> deniedPdb(boolean isDenied) {
    String why = "\" denied the request: a PDB must allow a disruption";
    return Optional.of(Rejected.because(403, "Forbidden", "admission webhook \"" + WEBHOOK + why))
        .filter(_ -> isDenied);
  }

  private static Rejected webhookDown() {
    return Rejected.because(
        500,
        "InternalError",
        "Internal error occurred: failed calling webhook \""
            + WEBHOOK
            + "\": failed to call webhook: Post \"https://policy.default.svc:443/?timeout=10s\":"
            + " no endpoints available for service \"policy\"");
  }

  private Rejected exceeded(WriteRequest request, int used) {
    return request.forbidden(
        "exceeded quota: team, requested: %1$s=1, used: %1$s=%2$d, limited: %1$s=%3$d"
            .formatted("count/" + request.resource(), used, quota));
  }
}
