package io.acko.domain.manifest;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.PodSettings;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.topology.PodProfile;
import java.util.List;
import java.util.Set;

/**
 * Builds the default security contexts of a pod and of the operator's containers (ADR 0089).
 *
 * <p>The server and exporter images run as root unless a user is set. A container that runs as root
 * keeps a few Linux capabilities. It needs access to other users' files, because the server's
 * directories in the image belong to another user. Other users get no capabilities. {@code
 * runAsUser} is set per container, so that it does not apply to sidecars.
 *
 * @param openShift whether the pod runs on OpenShift, which assigns the user and group IDs and
 *     rejects other IDs
 */
public record DefaultSecurityContext(PodProfile profile, boolean openShift) {
  /** The default user and group. Changing it would make existing data unreadable. */
  private static final JsonValue NON_ROOT_ID = JsonValue.of(65_532);

  /**
   * The capabilities that root needs to access other users' files, switch users or bind privileged
   * ports. Without KILL, the supervisor cannot pass SIGTERM to a server that has switched to {@code
   * service.user}.
   */
  private static final List<String> ROOT_CAPABILITIES =
      List.of("CHOWN", "DAC_OVERRIDE", "FOWNER", "KILL", "NET_BIND_SERVICE", "SETGID", "SETUID");

  private static final Set<String> PRIVILEGED_CAPABILITIES =
      Set.of("SYS_ADMIN", "CAP_SYS_ADMIN", "ALL");

  private static final JsonValue RUNTIME_DEFAULT = JsonObject.of("type", "RuntimeDefault");

  /** Returns the defaults for the next pods of a rack. */
  public static DefaultSecurityContext of(ObservedCluster observed, Rack rack) {
    return new DefaultSecurityContext(
        PodProfile.of(observed, rack), observed.kubernetes().openShift());
  }

  /** Returns the security context of a backup Job's pod, which is never root. */
  public static JsonObject ofJobPod(boolean openShift) {
    JsonObject restricted =
        JsonObject.of("seccompProfile", RUNTIME_DEFAULT).with("runAsNonRoot", JsonValue.of(true));
    return openShift
        ? restricted
        : restricted
            .with("runAsUser", NON_ROOT_ID)
            .with("runAsGroup", NON_ROOT_ID)
            .with("fsGroup", NON_ROOT_ID)
            .with("fsGroupChangePolicy", JsonValue.of("OnRootMismatch"));
  }

  /** Returns the security context of a backup Job's containers. */
  public static JsonObject ofJobContainer() {
    return JsonObject.build()
        .put("allowPrivilegeEscalation", false)
        .put("readOnlyRootFilesystem", true)
        .put("capabilities", capabilities(/* nonRoot= */ true))
        .build();
  }

  /** Returns the security context of the pod. With {@code fsGroup}, its PVCs are writable. */
  JsonObject ofPod(PodSettings pod) {
    return setsIds()
        ? orElse(pod.securityContext(), JsonObject.EMPTY, "fsGroup", NON_ROOT_ID)
        : pod.securityContext();
  }

  /**
   * Returns the security context of a container.
   *
   * @param own the security context that the spec sets for this container; its fields take
   *     precedence
   */
  JsonObject ofContainer(PodSettings pod, JsonObject own) {
    JsonObject podContext = pod.securityContext();
    boolean nonRoot = isNonRoot(pod, own);
    JsonObject context = own;
    if (nonRoot && setsIds()) {
      context = orElse(context, podContext, "runAsUser", NON_ROOT_ID);
      context = orElse(context, podContext, "runAsGroup", NON_ROOT_ID);
    }
    // Two cases get no further defaults. The API server rejects a privileged container with
    // allowPrivilegeEscalation: false. And on OpenShift, the constraints restricted-v2 and anyuid
    // reject the defaults for root, and apply their own.
    if (mayGainPrivileges(own) || (openShift && !nonRoot)) {
      return context;
    }
    context = orElse(context, JsonObject.EMPTY, "allowPrivilegeEscalation", JsonValue.of(false));
    context = orElse(context, JsonObject.EMPTY, "capabilities", capabilities(nonRoot));
    context = orElse(context, podContext, "seccompProfile", RUNTIME_DEFAULT);
    return nonRoot ? orElse(context, podContext, "runAsNonRoot", JsonValue.of(true)) : context;
  }

  /** Returns whether the server is certain to have write access to the directories of its image. */
  boolean canWriteToImage(PodSettings pod) {
    JsonObject own = pod.serverSecurityContext();
    return !openShift && !isNonRoot(pod, own) && !own.isTrue("readOnlyRootFilesystem");
  }

  private boolean setsIds() {
    return profile == PodProfile.NON_ROOT && !openShift;
  }

  private boolean isNonRoot(PodSettings pod, JsonObject own) {
    return pod.runsAsNonRoot(own).orElse(profile == PodProfile.NON_ROOT);
  }

  /**
   * Sets the default of a field, unless the container or the pod sets that field. The default is
   * never merged into the user's value, because the two could contradict each other.
   */
  private static JsonObject orElse(
      JsonObject context, JsonObject podContext, String field, JsonValue defaultValue) {
    boolean isSet = context.get(field).or(() -> podContext.get(field)).isPresent();
    return isSet ? context : context.with(field, defaultValue);
  }

  private static boolean mayGainPrivileges(JsonObject own) {
    return own.isTrue("privileged")
        || own.map("capabilities").list("add").texts().stream()
            .anyMatch(PRIVILEGED_CAPABILITIES::contains);
  }

  private static JsonObject capabilities(boolean nonRoot) {
    return JsonObject.build()
        .put("drop", JsonArray.ofTexts(List.of("ALL")))
        .putUnlessEmpty("add", nonRoot ? JsonArray.EMPTY : JsonArray.ofTexts(ROOT_CAPABILITIES))
        .build();
  }
}
