package io.acko.domain.manifest;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.JsonValue;
import io.acko.domain.json.Quantity;
import io.acko.domain.pod.AgentCommand;
import io.acko.domain.pod.witness.Doubt;
import io.acko.domain.spec.ObjectNames;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The directory into which a pod's first init container copies the agent, its Java runtime and the
 * supervisor. A pod template names only the two scripts in it, so a template of a newer operator
 * also works with an agent from an older image.
 */
public final class AgentRuntime {
  /** The command of the operator's image that fills the directory, which is its argument. */
  public static final String INSTALL_COMMAND = "install-agent";

  /** The variable that holds the server's service port. */
  public static final String PORT_VARIABLE = "ACKO_SERVICE_PORT";

  /** Runs one {@link AgentCommand}. */
  public static final String LAUNCHER = "agent";

  /** Has the {@link SupervisorScript}. A kill by the name of the agent must not match it. */
  public static final String SUPERVISOR = "supervisor";

  /**
   * The lowest limit for {@code ephemeral-storage} that leaves room for the copy of about 200 MB.
   * The kubelet evicts a pod that exceeds its limit.
   */
  public static final String LEAST_STORAGE_LIMIT = "512Mi";

  private static final String STORAGE = "ephemeral-storage";
  private static final BigDecimal MEBIBYTE = BigDecimal.valueOf(1 << 20);
  private static final String DIRECTORY = ObjectNames.AGENT_DIRECTORY;

  /**
   * The hook exceeds its waits by this much only if its own server is slow and another one does not
   * confirm a hold. The limit keeps a frozen agent from using up the pod's grace period.
   */
  private static final Duration LEAVE_MARGIN = Duration.ofSeconds(10);

  static final List<String> SERVER_COMMAND =
      List.of("bash", DIRECTORY + "/" + SUPERVISOR, "/usr/bin/asd", "--foreground");

  static final JsonObject VOLUME =
      ManifestFragments.volume(ObjectNames.AGENT_CONTAINER, "emptyDir", JsonObject.EMPTY);

  private AgentRuntime() {}

  /** Returns whether a pod, or the template of one, has the agent. */
  public static boolean isIn(JsonObject podSpec) {
    return podSpec
        .objects("initContainers")
        .anyMatch(one -> one.has("name", ObjectNames.AGENT_CONTAINER));
  }

  /**
   * Returns whether a pod has room for the copy. A limit on any container also applies to the pod's
   * {@code emptyDir} volumes, and the pod may use at least the highest of these limits.
   *
   * @param resources those of each container
   */
  public static boolean fitsIn(Stream<JsonObject> resources) {
    List<String> limits = storageLimits(resources).toList();
    return limits.isEmpty()
        || limits.stream().anyMatch(limit -> !Quantity.isLarger(LEAST_STORAGE_LIMIT, limit));
  }

  /**
   * Returns the resources of the init container that makes the copy. If any container has a limit
   * for {@code ephemeral-storage}, this one raises the pod's limit, so that the copy takes nothing
   * from what the user has planned. The pod's request stays the same.
   *
   * @param server the resources of the server container
   * @param all those of each container
   */
  static JsonObject installerResources(JsonObject server, Stream<JsonObject> all) {
    List<String> limits = storageLimits(all).toList();
    if (limits.isEmpty()) {
      return server;
    }
    BigDecimal bytes =
        Stream.concat(limits.stream(), Stream.of(LEAST_STORAGE_LIMIT))
            .flatMap(limit -> Quantity.parse(limit).stream())
            .reduce(BigDecimal.ZERO, BigDecimal::add);
    String limit = bytes.divide(MEBIBYTE, 0, RoundingMode.UP).toPlainString() + "Mi";
    // Without a request, Kubernetes would take the limit.
    String request =
        server.text("requests", STORAGE).or(() -> server.text("limits", STORAGE)).orElse("0");
    return server
        .with("limits", server.map("limits").with(STORAGE, JsonValue.of(limit)))
        .with("requests", server.map("requests").with(STORAGE, JsonValue.of(request)));
  }

  private static Stream<String> storageLimits(Stream<JsonObject> resources) {
    return resources.flatMap(one -> one.text("limits", STORAGE).stream());
  }

  static List<String> command(AgentCommand command, List<String> arguments) {
    return Stream.concat(Stream.of(DIRECTORY + "/" + LAUNCHER, command.word()), arguments.stream())
        .toList();
  }

  /** Returns the {@code lifecycle} of the server container. */
  static JsonObject lifecycle(Duration gracePeriod) {
    Duration wait = Doubt.waitBeforeStop(gracePeriod);
    String[] hook =
        Stream.concat(
                Stream.of(
                    "timeout", "-s", "KILL", String.valueOf(wait.plus(LEAVE_MARGIN).toSeconds())),
                command(AgentCommand.LEAVE, List.of(String.valueOf(wait.toSeconds()))).stream())
            .toArray(String[]::new);
    return JsonObject.of("preStop", JsonObject.of("exec", ManifestFragments.exec(hook)));
  }

  /** Returns the init container that fills the directory. It runs the image's own entry point. */
  static JsonObjectBuilder installer(String image) {
    return ManifestFragments.container(ObjectNames.AGENT_CONTAINER, image)
        .put("args", ManifestFragments.strings(INSTALL_COMMAND, DIRECTORY))
        .put(
            "volumeMounts",
            JsonArray.of(ManifestFragments.mount(ObjectNames.AGENT_CONTAINER, DIRECTORY)));
  }

  /** Lets a container run the agent. */
  static JsonObject mountedIn(JsonObject container) {
    return ManifestFragments.append(
        container,
        "volumeMounts",
        List.of(ManifestFragments.readOnlyMount(ObjectNames.AGENT_CONTAINER, DIRECTORY)));
  }
}
