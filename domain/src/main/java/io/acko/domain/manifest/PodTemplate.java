package io.acko.domain.manifest;

import static io.acko.domain.manifest.Fragments.container;
import static io.acko.domain.manifest.Fragments.containerPort;
import static io.acko.domain.manifest.Fragments.envFromField;
import static io.acko.domain.manifest.Fragments.exec;
import static io.acko.domain.manifest.Fragments.probe;
import static io.acko.domain.manifest.Fragments.strings;

import io.acko.domain.claim.ClaimMark;
import io.acko.domain.cluster.ClusterSpec;
import io.acko.domain.cluster.CustomMetadata;
import io.acko.domain.cluster.Networking;
import io.acko.domain.cluster.ObjectNames;
import io.acko.domain.cluster.PodSettings;
import io.acko.domain.cluster.Rack;
import io.acko.domain.document.ListValue;
import io.acko.domain.document.MapBuilder;
import io.acko.domain.document.MapValue;
import io.acko.domain.document.Value;
import io.acko.domain.revision.PodInputs;
import io.acko.domain.server.ServerConfig;
import io.acko.domain.server.ServerPort;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Builds the pod template of a rack.
 *
 * @param mark present if the rack has PVCs that are initialized or wiped before the server starts
 */
public record PodTemplate(
    ObjectNames names, ClusterSpec spec, Rack rack, Optional<ClaimMark> mark) {

  /** The value of {@code spec.template} in the StatefulSet. */
  public MapValue build() {
    return MapValue.of("metadata", metadata()).with("spec", podSpec());
  }

  private MapValue metadata() {
    CustomMetadata user = spec.pod().metadata();
    Networking networking = spec.networking();
    MapBuilder annotations =
        MapValue.build()
            .putText("kubernetes.io/ingress-bandwidth", networking.ingressBandwidth())
            .putText("kubernetes.io/egress-bandwidth", networking.egressBandwidth())
            .put(ObjectNames.CONFIG_HASH, ServerConfig.of(spec, rack).hash())
            .put(ObjectNames.POD_SPEC_HASH, PodInputs.digest(spec, rack))
            .putText(ObjectNames.CLAIM_MARK, mark.map(ClaimMark::text));
    if (!spec.blockedMachines().isEmpty()) {
      // Shows that a revision differs in the block list, which alone restarts no pod.
      annotations.put(ObjectNames.KEEPS_OFF, String.join(",", spec.blockedMachines()));
    }
    return MapValue.build()
        .put(
            "labels",
            MapValue.ofTexts(Fragments.labels(user.labels(), names.rackLabels(rack.id()))))
        .put("annotations", user.annotations().overlaidBy(annotations.build()))
        .build();
  }

  private MapValue podSpec() {
    PodSettings pod = spec.pod();
    ServerConfig config = ServerConfig.of(spec, rack);
    VolumeLayout layout =
        new VolumeLayout(
            names, spec.storageOf(rack), rack.id(), !config.told(spec).isEmpty(), mark);
    MapBuilder podSpec = MapValue.build();
    if (pod.hostNetwork()) {
      // An explicit dnsPolicy replaces this default below.
      podSpec.put("hostNetwork", true).put("dnsPolicy", "ClusterFirstWithHostNet");
    }
    if (pod.readinessGate()) {
      podSpec.put(
          "readinessGates", ListValue.of(MapValue.of("conditionType", ObjectNames.READINESS_GATE)));
    }
    return podSpec
        .put("initContainers", initContainers(layout))
        .put("containers", containers(layout, config))
        .put("volumes", layout.podVolumes())
        .put("terminationGracePeriodSeconds", pod.terminationGracePeriod().toSeconds())
        .putUnlessEmpty("affinity", PodScheduling.affinity(names, spec, rack))
        .putUnlessEmpty("tolerations", rack.podOverrides().tolerations().orElse(pod.tolerations()))
        .putUnlessEmpty(
            "nodeSelector", rack.podOverrides().nodeSelector().orElse(pod.nodeSelector()))
        .putUnlessEmpty("topologySpreadConstraints", pod.topologySpreadConstraints())
        .putUnlessEmpty("imagePullSecrets", pod.imagePullSecrets())
        .putUnlessEmpty("securityContext", pod.securityContext())
        .putText("serviceAccountName", pod.serviceAccountName())
        .putText("priorityClassName", pod.priorityClassName())
        .putText("dnsPolicy", pod.dnsPolicy())
        .build();
  }

  private ListValue initContainers(VolumeLayout layout) {
    List<Value> containers = new ArrayList<>();
    containers.add(configContainer(layout));
    if (mark.isPresent()) {
      // Both read their command from a pod annotation, so they need no access to the API server.
      containers.add(
          volumeScript(ObjectNames.VOLUMES_CONTAINER, "prepare")
              .put("volumeMounts", layout.prepareMounts())
              .putUnlessEmpty("volumeDevices", layout.prepareDevices())
              .build());
      containers.add(
          volumeScript(ObjectNames.GATE_CONTAINER, "wait")
              .put("volumeMounts", ListValue.of(VolumeLayout.SCRIPT_MOUNTS))
              .build());
    }
    spec.pod().initContainers().forEach(user -> containers.add(layout.attachToInit(user)));
    return ListValue.of(containers);
  }

  private ListValue containers(VolumeLayout layout, ServerConfig config) {
    List<Value> containers = new ArrayList<>();
    containers.add(serverContainer(layout, config));
    if (spec.monitoring().isEnabled()) {
      containers.add(ExporterSidecar.of(spec, config.servicePort()));
    }
    spec.pod().sidecars().forEach(user -> containers.add(layout.attachToSidecar(user)));
    return ListValue.of(containers);
  }

  /** The init container that writes {@code aerospike.conf}. */
  private MapValue configContainer(VolumeLayout layout) {
    return withServerImage(ObjectNames.INIT_CONTAINER, "bash", "/configmap/aerospike-init.sh")
        .put(
            "env",
            ListValue.of(
                envFromField("POD_IP", "status.podIP"),
                envFromField("POD_NAME", "metadata.name"),
                envFromField("NODE_IP", "status.hostIP")))
        .put("volumeMounts", layout.initMounts())
        .putUnlessEmpty("volumeDevices", layout.initDevices())
        .build();
  }

  private MapBuilder volumeScript(String name, String task) {
    return withServerImage(name, "bash", "/configmap/aerospike-volumes.sh", task);
  }

  private MapValue serverContainer(VolumeLayout layout, ServerConfig config) {
    int port = config.servicePort();
    List<MapValue> ports =
        Arrays.stream(ServerPort.values())
            .map(one -> containerPort(one.text(), config.number(one)))
            .toList();
    return withServerImage(ObjectNames.SERVER_CONTAINER, "/usr/bin/asd", "--foreground")
        .put("ports", ListValue.of(ports))
        // Gives clients time to notice that the node is leaving.
        .put("lifecycle", MapValue.of("preStop", MapValue.of("exec", exec("sleep", "15"))))
        // Allows an hour, because rebuilding the index at a cold start can take that long.
        .put("startupProbe", infoProbe(port, "build", 2, 1_800))
        // The generation is -1 until the node has a partition map. "status" would answer "ok" two
        // seconds before clients can use the node, and also when it is alone (server 8.1.2).
        .put("readinessProbe", infoProbe(port, "partition-generation | grep -q '^[0-9]'", 2, 5))
        .put("livenessProbe", infoProbe(port, "build", 30, 5))
        .put("volumeMounts", layout.serverMounts())
        .putUnlessEmpty("volumeDevices", layout.serverDevices())
        .putUnlessEmpty("resources", spec.pod().serverResources())
        .build();
  }

  /** These containers share a security context, so that each can read what the others write. */
  private MapBuilder withServerImage(String name, String... command) {
    return container(name, spec.image())
        .put("command", strings(command))
        // The server reports a startup failure only in its log.
        .put("terminationMessagePolicy", "FallbackToLogsOnError")
        .putUnlessEmpty(
            "securityContext",
            ContainerSecurity.of(spec.pod(), spec.pod().serverSecurityContext()));
  }

  private static MapValue infoProbe(int port, String request, int periodSeconds, int failures) {
    String command = "asinfo -h 127.0.0.1 -p " + port + " -v " + request;
    return probe(periodSeconds, 5, failures).put("exec", exec("sh", "-c", command)).build();
  }
}
