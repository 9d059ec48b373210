package io.acko.domain.manifest;

import io.acko.domain.cluster.PodSettings;
import io.acko.domain.document.ListValue;
import io.acko.domain.document.MapValue;
import io.acko.domain.document.Value;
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
final class ContainerSecurity {
  /** Those of a root that deals with other users' files, becomes another user, or uses port 80. */
  private static final List<String> OF_ROOT =
      List.of("CHOWN", "DAC_OVERRIDE", "FOWNER", "NET_BIND_SERVICE", "SETGID", "SETUID");

  private static final Set<String> POWERFUL = Set.of("SYS_ADMIN", "CAP_SYS_ADMIN", "ALL");

  private static final Value RUNTIME_DEFAULT = MapValue.of("type", "RuntimeDefault");

  private ContainerSecurity() {}

  /**
   * The context of a container.
   *
   * @param own what the user says of that container; each field of it wins
   */
  static MapValue of(PodSettings pod, MapValue own) {
    if (mayGainPrivileges(own)) {
      return own; // The API server refuses the two together.
    }
    MapValue ofAll = pod.securityContext();
    boolean nonRoot = isNonRoot(own, ofAll);
    MapValue context = own;
    context = orElse(context, MapValue.EMPTY, "allowPrivilegeEscalation", Value.of(false));
    context = orElse(context, MapValue.EMPTY, "capabilities", capabilities(nonRoot));
    context = orElse(context, ofAll, "seccompProfile", RUNTIME_DEFAULT);
    return nonRoot ? orElse(context, ofAll, "runAsNonRoot", Value.of(true)) : context;
  }

  /** As a whole: what stands beside a part that the user wrote might contradict it. */
  private static MapValue orElse(MapValue context, MapValue ofAll, String field, Value usual) {
    boolean said = context.get(field).or(() -> ofAll.get(field)).isPresent();
    return said ? context : context.with(field, usual);
  }

  private static boolean mayGainPrivileges(MapValue own) {
    return own.isTrue("privileged")
        || own.map("capabilities").list("add").texts().stream().anyMatch(POWERFUL::contains);
  }

  private static boolean isNonRoot(MapValue own, MapValue ofAll) {
    return own.text("runAsUser")
        .or(() -> ofAll.text("runAsUser"))
        .map(user -> !user.equals("0"))
        .or(() -> own.text("runAsNonRoot").or(() -> ofAll.text("runAsNonRoot")).map("true"::equals))
        .orElse(false);
  }

  private static MapValue capabilities(boolean nonRoot) {
    return MapValue.build()
        .put("drop", ListValue.ofTexts(List.of("ALL")))
        .putUnlessEmpty("add", nonRoot ? ListValue.EMPTY : ListValue.ofTexts(OF_ROOT))
        .build();
  }
}
