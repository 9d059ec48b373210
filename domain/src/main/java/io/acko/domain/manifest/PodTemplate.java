package io.acko.domain.manifest;

import static io.acko.domain.manifest.ManifestFragments.container;
import static io.acko.domain.manifest.ManifestFragments.containerPort;
import static io.acko.domain.manifest.ManifestFragments.env;
import static io.acko.domain.manifest.ManifestFragments.envFromField;
import static io.acko.domain.manifest.ManifestFragments.strings;

import io.acko.domain.aerospike.config.LuaSandbox;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.config.ServerPort;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.JsonValue;
import io.acko.domain.pod.AgentCommand;
import io.acko.domain.pod.PodVariables;
import io.acko.domain.pod.refill.RefillStorage;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.CustomMetadata;
import io.acko.domain.spec.NetworkSettings;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.PodSettings;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.storage.NamespaceStorage;
import io.acko.domain.state.storage.VolumeInitMarker;
import io.acko.domain.state.topology.PodProfile;
import io.acko.domain.state.topology.PodSeparation;
import io.acko.domain.state.topology.PodSpecHash;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the pod template of a rack.
 *
 * @param mark present if the rack has PVCs that are initialized or wiped before the server starts
 * @param agentImage the result of {@link AgentImage#forNewTemplate}
 */
public record PodTemplate(
    ObjectNames names,
    ClusterSpec spec,
    Rack rack,
    Optional<VolumeInitMarker> mark,
    DefaultSecurityContext security,
    String agentImage) {

  private static final JsonObject POD_NAME = envFromField("POD_NAME", "metadata.name");
  private static final JsonArray SERVER_ENV = JsonArray.of(POD_NAME);

  /** The value of {@code spec.template} in the StatefulSet. */
  public JsonObject build() {
    JsonObject own = metadata(CustomMetadata.NONE);
    JsonObject metadata = metadata(spec.pod().metadata());
    JsonObject annotations = metadata.map("annotations");
    JsonObject template = JsonObject.of("spec", podSpec());
    // The template hash leaves out the user's labels and annotations, and the two other hashes.
    String digest =
        JsonDigest.of(
            template.with(
                "metadata",
                own.with(
                    "annotations",
                    own.map("annotations")
                        .without(ObjectNames.CONFIG_HASH)
                        .without(ObjectNames.POD_SPEC_HASH))));
    JsonObject hashes =
        JsonObject.of(ObjectNames.TEMPLATE_HASH, digest)
            .with(
                ObjectNames.FIXED_HASH,
                JsonValue.of(PodShape.of(spec, own, template.map("spec")).fixedHash()));
    return template.with("metadata", metadata.with("annotations", annotations.overlaidBy(hashes)));
  }

  JsonObject metadata(CustomMetadata user) {
    NetworkSettings networking = spec.networking();
    JsonObjectBuilder annotations =
        JsonObject.build()
            .putText(PersistedKey.INGRESS_BANDWIDTH.key(), networking.ingressBandwidth())
            .putText(PersistedKey.EGRESS_BANDWIDTH.key(), networking.egressBandwidth())
            .put(ObjectNames.CONFIG_HASH, ServerConfig.of(spec, rack).hash(names))
            .put(ObjectNames.POD_SPEC_HASH, PodSpecHash.digest(spec, rack))
            .putText(ObjectNames.CUSTOM_METADATA, CustomMetadataIndex.of(user))
            .putText(ObjectNames.VOLUME_INIT_ID, mark.map(VolumeInitMarker::text));
    if (spec.pod().readinessGate()) {
      // This is an annotation and not spec.readinessGates. With a real gate, a new pod could not
      // become Ready while the operator is stopped.
      annotations.put(ObjectNames.READINESS_GATE_STATE, ObjectNames.GATE_OPEN);
    }
    if (!spec.blockedNodes().isEmpty()) {
      // This lets the operator recognize a revision that differs only in the node block list. Such
      // a difference restarts no pod.
      annotations.put(ObjectNames.BLOCKED_NODES, String.join(",", spec.blockedNodes()));
    }
    return JsonObject.build()
        .put(
            "labels",
            JsonObject.ofTexts(
                ManifestFragments.labels(
                    user.labels(), new PodSeparation(names, spec).podLabels(rack.id()))))
        .put("annotations", user.annotations().overlaidBy(annotations.build()))
        .build();
  }

  /** The pod spec alone, which costs much less than {@link #build} because it needs no hash. */
  JsonObject podSpec() {
    PodSettings pod = spec.pod();
    ServerConfig config = ServerConfig.of(spec, rack);
    List<String> refilled = NamespaceStorage.refilled(spec, rack, names);
    VolumeLayout layout =
        new VolumeLayout(
            names,
            spec.storageOf(rack),
            rack.id(),
            !config.injectedAddresses(spec).isEmpty(),
            pod.readinessGate(),
            mark,
            !refilled.isEmpty());
    ServerDirectories directories =
        new ServerDirectories(
            config.withoutSeeds(names, spec), spec.storageOf(rack), security.canWriteToImage(pod));
    JsonObjectBuilder podSpec = JsonObject.build();
    if (!mayUseToken()) {
      podSpec.put("automountServiceAccountToken", false);
    }
    if (pod.hostNetwork()) {
      // An explicit dnsPolicy replaces this default below.
      podSpec.put("hostNetwork", true).put("dnsPolicy", "ClusterFirstWithHostNet");
    }
    return podSpec
        .put("initContainers", initContainers(layout, directories, refilled))
        .put("containers", containers(layout, config, directories))
        .put("volumes", volumes(layout))
        .put("terminationGracePeriodSeconds", pod.terminationGracePeriod().toSeconds())
        .putUnlessEmpty("affinity", PodScheduling.affinity(names, spec, rack))
        .putUnlessEmpty("tolerations", rack.podOverrides().tolerations().orElse(pod.tolerations()))
        .putUnlessEmpty(
            "nodeSelector", rack.podOverrides().nodeSelector().orElse(pod.nodeSelector()))
        .putUnlessEmpty("topologySpreadConstraints", pod.topologySpreadConstraints())
        .putUnlessEmpty("imagePullSecrets", pod.imagePullSecrets())
        .putUnlessEmpty("securityContext", security.ofPod(pod))
        .putText("serviceAccountName", pod.serviceAccountName())
        .putText("priorityClassName", pod.priorityClassName())
        .putText("dnsPolicy", pod.dnsPolicy())
        .build();
  }

  private JsonArray volumes(VolumeLayout layout) {
    List<JsonValue> volumes = new ArrayList<>(layout.podVolumes().items());
    volumes.add(AgentRuntime.VOLUME);
    return JsonArray.of(volumes);
  }

  /**
   * Returns whether the pod may need a service account token. The operator's containers never call
   * the Kubernetes API, but the user's containers or injected containers may.
   */
  private boolean mayUseToken() {
    PodSettings pod = spec.pod();
    return security.profile() == PodProfile.LEGACY
        || pod.serviceAccountName().isPresent()
        || !pod.sidecars().isEmpty()
        || !pod.initContainers().isEmpty();
  }

  private JsonArray initContainers(
      VolumeLayout layout, ServerDirectories directories, List<String> refilled) {
    List<JsonValue> containers = new ArrayList<>();
    containers.add(installer());
    containers.add(AgentRuntime.mountedIn(configContainer(layout)));
    if (mark.isPresent()) {
      // Both containers read their command from a pod annotation, so they need no access to the API
      // server.
      containers.add(
          AgentRuntime.mountedIn(
              running(ObjectNames.VOLUMES_CONTAINER, AgentCommand.PREPARE_VOLUMES, List.of())
                  .put(
                      "env",
                      JsonArray.of(
                          envFromField("POD_NAME", "metadata.name"),
                          env("VOLUME_INIT_ID", mark.get().text()),
                          env("VOLUME_NAMES", String.join(" ", mark.get().volumes()))))
                  .put("volumeMounts", layout.prepareMounts())
                  .putUnlessEmpty("volumeDevices", layout.prepareDevices())
                  .build()));
      containers.add(
          AgentRuntime.mountedIn(
              running(ObjectNames.WAIT_VOLUMES_CONTAINER, AgentCommand.AWAIT_VOLUMES, List.of())
                  .put("volumeMounts", JsonArray.of(VolumeLayout.COMMAND_MOUNTS))
                  .build()));
    }
    spec.pod().initContainers().forEach(user -> containers.add(layout.attachToInit(user)));
    if (layout.refills()) {
      // Runs after the user's init containers, which may provide the devices or access to the
      // files.
      List<String> places = RefillStorage.in(directories.conf(), refilled).places();
      containers.add(
          AgentRuntime.mountedIn(
              running(ObjectNames.REFILL_CONTAINER, AgentCommand.REFILL, places)
                  .put("env", withAgentPort(List.of(POD_NAME)))
                  .put("volumeMounts", layout.refillMounts())
                  .putUnlessEmpty("volumeDevices", layout.serverDevices())
                  .build()));
    }
    // Runs last, because the other init containers may erase a volume or change its owner.
    directories
        .command()
        .map(
            command ->
                withServerImage(ObjectNames.DIRECTORIES_CONTAINER, command.toArray(String[]::new)))
        // A subPathExpr in the server's mounts is expanded from the container's own environment.
        .map(container -> container.put("env", SERVER_ENV))
        .map(container -> container.put("volumeMounts", JsonArray.of(layout.dataMounts())).build())
        .ifPresent(containers::add);
    return JsonArray.of(containers);
  }

  private JsonArray containers(
      VolumeLayout layout, ServerConfig config, ServerDirectories directories) {
    List<JsonValue> containers = new ArrayList<>();
    containers.add(AgentRuntime.mountedIn(serverContainer(layout, config, directories)));
    if (spec.monitoring().isEnabled()) {
      containers.add(ExporterSidecar.of(spec, config.servicePort(), security));
    }
    spec.pod().sidecars().forEach(user -> containers.add(layout.attachToSidecar(user)));
    return JsonArray.of(containers);
  }

  /** The init container that writes {@code aerospike.conf}. */
  private JsonObject configContainer(VolumeLayout layout) {
    List<JsonObject> variables =
        new ArrayList<>(
            List.of(
                envFromField("POD_IP", "status.podIP"),
                envFromField("POD_NAME", "metadata.name"),
                envFromField("NODE_IP", "status.hostIP"),
                envFromField("POD_IPS", "status.podIPs"),
                envFromField("NODE_IPS", "status.hostIPs"),
                envFromField("NODE_NAME", "spec.nodeName")));
    adminPort().map(PodTemplate::adminPortVariable).ifPresent(variables::add);
    if (names.defaults().sandboxesLua()) {
      variables.add(env(LuaSandbox.VARIABLE, "true"));
    }
    return running(ObjectNames.INIT_CONTAINER, AgentCommand.WRITE_CONF, List.of())
        .put("env", withAgentPort(variables))
        .put("volumeMounts", layout.initMounts())
        .putUnlessEmpty("volumeDevices", layout.initDevices())
        .build();
  }

  private JsonObject installer() {
    JsonObject server = ServerResources.of(names, spec, rack);
    Stream<JsonObject> others =
        Stream.concat(spec.pod().sidecars().stream(), spec.pod().initContainers().stream())
            .map(container -> container.map("resources"));
    JsonObject exporter =
        spec.monitoring().isEnabled() ? spec.monitoring().resources() : JsonObject.EMPTY;
    return withServerSettings(AgentRuntime.installer(agentImage))
        .putUnlessEmpty(
            "resources",
            AgentRuntime.installerResources(
                server, Stream.concat(Stream.of(server, exporter), others)))
        .build();
  }

  /** Builds an init container with the server's image that runs one command of the agent. */
  private JsonObjectBuilder running(String name, AgentCommand command, List<String> arguments) {
    return withServerImage(name, AgentRuntime.command(command, arguments).toArray(String[]::new));
  }

  private JsonObject serverContainer(
      VolumeLayout layout, ServerConfig config, ServerDirectories directories) {
    int port = config.servicePort();
    PodSettings.Probes probes = spec.pod().probes();
    List<JsonObject> ports = new ArrayList<>();
    for (ServerPort one : ServerPort.values()) {
      ports.add(containerPort(one.text(), config.number(one)));
    }
    List<JsonObject> variables =
        new ArrayList<>(List.of(POD_NAME, env(ServerProbes.VARIABLE, ServerProbes.SCRIPT)));
    variables.add(env(AgentRuntime.PORT_VARIABLE, String.valueOf(port)));
    Optional<Integer> admin = adminPort();
    if (admin.isPresent()) {
      ports.add(containerPort(ObjectNames.ADMIN_PORT, admin.get()));
      variables.add(adminPortVariable(admin.get()));
    }
    // On the host network, a declared port would keep the pod from machines on which it is taken.
    if (!spec.pod().hostNetwork()) {
      ports.add(containerPort(ObjectNames.AGENT_PORT, AgentPort.of(spec, rack)));
    }
    return withServerImage(
            ObjectNames.SERVER_CONTAINER, AgentRuntime.SERVER_COMMAND.toArray(String[]::new))
        .put("ports", JsonArray.of(ports))
        .put("startupProbe", ServerProbes.startup(names, port, probes))
        .put("readinessProbe", ServerProbes.readiness(names, port, probes))
        .put("livenessProbe", ServerProbes.liveness(port, probes))
        .put("lifecycle", AgentRuntime.lifecycle(spec.pod().terminationGracePeriod()))
        .put("env", withAgentPort(variables))
        .put("volumeMounts", layout.serverMounts(directories))
        .putUnlessEmpty("volumeDevices", layout.serverDevices())
        .build();
  }

  private JsonObjectBuilder withServerImage(String name, String... command) {
    return withServerSettings(container(name, spec.image()).put("command", strings(command)));
  }

  /**
   * Completes one of the operator's containers. They all have the same security context, so that
   * each can read what the others write. They also have the same resources, because a ResourceQuota
   * requires resources on every container. Init containers run one at a time, so the pod's total
   * does not grow.
   */
  private JsonObjectBuilder withServerSettings(JsonObjectBuilder container) {
    return container
        // The log explains failures that the agent does not report itself.
        .put("terminationMessagePolicy", "FallbackToLogsOnError")
        .putUnlessEmpty("resources", ServerResources.of(names, spec, rack))
        .putUnlessEmpty(
            "securityContext",
            security.ofContainer(spec.pod(), spec.pod().serverSecurityContext()));
  }

  private JsonArray withAgentPort(List<JsonObject> variables) {
    List<JsonObject> all = new ArrayList<>(variables);
    all.add(env(PodVariables.AGENT_PORT, String.valueOf(AgentPort.of(spec, rack))));
    if (spec.pod().hostNetwork()) {
      all.add(envFromField(PodVariables.AGENT_ADDRESS, "status.podIP"));
    }
    return JsonArray.of(all);
  }

  private Optional<Integer> adminPort() {
    return AdminPort.of(spec, ServerConfig.of(spec, rack), names.defaults());
  }

  private static JsonObject adminPortVariable(int port) {
    return env(AdminPort.VARIABLE, String.valueOf(port));
  }
}
