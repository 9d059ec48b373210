package io.acko.domain.manifest;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.PodSettings;
import java.util.List;
import java.util.Set;

/**
 * What the operator's own containers may do where the user does not say.
 *
 * <p>The images of the server and of the exporter name no user, so they run as root unless the spec
 * names another: that they must not is asked for only where it does, or no pod would start. A root
 * without any capability cannot write to directories that belong to somebody else, as the server's
 * own in its image do, so it keeps the few that have to do with files; another user keeps none.
 */
final class DefaultSecurityContext {
  /** Those of a root that deals with other users' files, becomes another user, or uses port 80. */
  private static final List<String> OF_ROOT =
      List.of("CHOWN", "DAC_OVERRIDE", "FOWNER", "NET_BIND_SERVICE", "SETGID", "SETUID");

  private static final Set<String> POWERFUL = Set.of("SYS_ADMIN", "CAP_SYS_ADMIN", "ALL");

  private static final JsonValue RUNTIME_DEFAULT = JsonObject.of("type", "RuntimeDefault");

  private DefaultSecurityContext() {}

  /**
   * The context of a container.
   *
   * @param own what the user says of that container; each field of it wins
   */
  static JsonObject of(PodSettings pod, JsonObject own) {
    if (mayGainPrivileges(own)) {
      return own; // The API server refuses the two together.
    }
    JsonObject ofAll = pod.securityContext();
    boolean nonRoot = isNonRoot(own, ofAll);
    JsonObject context = own;
    context = orElse(context, JsonObject.EMPTY, "allowPrivilegeEscalation", JsonValue.of(false));
    context = orElse(context, JsonObject.EMPTY, "capabilities", capabilities(nonRoot));
    context = orElse(context, ofAll, "seccompProfile", RUNTIME_DEFAULT);
    return nonRoot ? orElse(context, ofAll, "runAsNonRoot", JsonValue.of(true)) : context;
  }

  /** As a whole: what stands beside a part that the user wrote might contradict it. */
  private static JsonObject orElse(
      JsonObject context, JsonObject ofAll, String field, JsonValue usual) {
    boolean said = context.get(field).or(() -> ofAll.get(field)).isPresent();
    return said ? context : context.with(field, usual);
  }

  private static boolean mayGainPrivileges(JsonObject own) {
    return own.isTrue("privileged")
        || own.map("capabilities").list("add").texts().stream().anyMatch(POWERFUL::contains);
  }

  private static boolean isNonRoot(JsonObject own, JsonObject ofAll) {
    return own.text("runAsUser")
        .or(() -> ofAll.text("runAsUser"))
        .map(user -> !user.equals("0"))
        .or(() -> own.text("runAsNonRoot").or(() -> ofAll.text("runAsNonRoot")).map("true"::equals))
        .orElse(false);
  }

  private static JsonObject capabilities(boolean nonRoot) {
    return JsonObject.build()
        .put("drop", JsonArray.ofTexts(List.of("ALL")))
        .putUnlessEmpty("add", nonRoot ? JsonArray.EMPTY : JsonArray.ofTexts(OF_ROOT))
        .build();
  }
}
