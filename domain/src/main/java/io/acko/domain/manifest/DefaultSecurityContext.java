package io.acko.domain.manifest;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.PodSettings;
import java.util.List;
import java.util.Set;

/**
 * Builds the default security context of the operator's containers.
 *
 * <p>The server and exporter images run as root unless the spec sets a user, so {@code
 * runAsNonRoot} is set only in that case. Root keeps the file capabilities, because the server's
 * directories in the image belong to another user. Other users get no capabilities.
 */
final class DefaultSecurityContext {
  /**
   * Needed by root to access other users' files, switch users or bind privileged ports. Without
   * KILL, the start script cannot pass SIGTERM to a server that has switched to {@code
   * service.user}.
   */
  private static final List<String> ROOT_CAPABILITIES =
      List.of("CHOWN", "DAC_OVERRIDE", "FOWNER", "KILL", "NET_BIND_SERVICE", "SETGID", "SETUID");

  private static final Set<String> PRIVILEGED_CAPABILITIES =
      Set.of("SYS_ADMIN", "CAP_SYS_ADMIN", "ALL");

  private static final JsonValue RUNTIME_DEFAULT = JsonObject.of("type", "RuntimeDefault");

  private DefaultSecurityContext() {}

  /**
   * Returns the security context of a container.
   *
   * @param own the user's context for the container; its fields take precedence
   */
  static JsonObject of(PodSettings pod, JsonObject own) {
    if (mayGainPrivileges(own)) {
      return own; // The API server rejects this together with allowPrivilegeEscalation: false.
    }
    JsonObject podContext = pod.securityContext();
    boolean nonRoot = isNonRoot(own, podContext);
    JsonObject context = own;
    context = orElse(context, JsonObject.EMPTY, "allowPrivilegeEscalation", JsonValue.of(false));
    context = orElse(context, JsonObject.EMPTY, "capabilities", capabilities(nonRoot));
    context = orElse(context, podContext, "seccompProfile", RUNTIME_DEFAULT);
    return nonRoot ? orElse(context, podContext, "runAsNonRoot", JsonValue.of(true)) : context;
  }

  /** Defaults a field only as a whole, because merged values could contradict the user's. */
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

  private static boolean isNonRoot(JsonObject own, JsonObject podContext) {
    return own.text("runAsUser")
        .or(() -> podContext.text("runAsUser"))
        .map(user -> !user.equals("0"))
        .or(
            () ->
                own.text("runAsNonRoot")
                    .or(() -> podContext.text("runAsNonRoot"))
                    .map("true"::equals))
        .orElse(false);
  }

  private static JsonObject capabilities(boolean nonRoot) {
    return JsonObject.build()
        .put("drop", JsonArray.ofTexts(List.of("ALL")))
        .putUnlessEmpty("add", nonRoot ? JsonArray.EMPTY : JsonArray.ofTexts(ROOT_CAPABILITIES))
        .build();
  }
}
