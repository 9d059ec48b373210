package io.acko.adapters.simulation.pod;

import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.simulation.aerospike.conf.ServerConf;
import io.acko.adapters.simulation.aerospike.server.ServerStartParameters;
import io.acko.adapters.simulation.aerospike.server.VolumeMounts;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.AgentRuntime;
import io.acko.domain.manifest.OlderScripts;
import io.acko.domain.manifest.ServerProbes;
import io.acko.domain.pod.PodVariables;
import io.acko.domain.spec.ObjectNames;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives a server's configuration, names and storage from its pod. */
public record ServerPodSpec(ObjectStore store, StoredObject pod) {
  /**
   * An annotation with which a scenario lets a PVC lead to the directory of another PVC, as two
   * hand-made NFS volumes can. The value is the UID of the other PVC.
   */
  public static final String SAME_DIRECTORY_AS = "simulation/same-directory-as";

  private static final Pattern VERSION = Pattern.compile("[0-9]+\\.[0-9]+\\.[0-9]+\\.[0-9]+");
  private static final int SERVICE_PORT = 3000;

  public ServerStartParameters order(ServerConf conf, HostEnvironment host) {
    return new ServerStartParameters(
        conf,
        hardwareId(),
        build(),
        pod.pod().address(),
        (int) conf.network("service").number("port", SERVICE_PORT),
        names(),
        mounts(),
        host,
        Optional.empty());
  }

  /**
   * Returns the default Aerospike node ID. A real server derives it from the MAC address, which
   * changes when the pod is recreated. The model uses the pod UID for the same effect.
   */
  private String hardwareId() {
    return "BB9" + "%012X".formatted(pod.uid().text().hashCode() & 0xffff_ffffL);
  }

  /** Returns the server version in the image name, or a default if the name has no version. */
  String build() {
    Matcher version = VERSION.matcher(server().flatMap(one -> one.text("image")).orElse(""));
    return version.find() ? version.group() : ServerStartParameters.MEASURED_BUILD;
  }

  /**
   * Returns false for a pod from the Go operator or from an older pod template. Such a pod has
   * neither the migration agent nor its preStop hook.
   */
  public boolean hasMigrationAgent() {
    return AgentRuntime.isIn(pod.spec()) || hasVariable(OlderScripts.MIGRATIONS_VARIABLE);
  }

  /** Returns false for a pod from the Go operator or from version 0.1.0. */
  public boolean keepsWitness() {
    return AgentRuntime.isIn(pod.spec()) || hasVariable(OlderScripts.SURPLUS_VARIABLE);
  }

  /** Returns whether the start script watches a server that has not responded yet. */
  public boolean awaitsResponse() {
    return hasMigrationAgent() && server().filter(ServerProbes::sparesWaitingServer).isPresent();
  }

  /** Returns whether the server container has this environment variable. */
  private boolean hasVariable(String name) {
    return variable(name).isPresent();
  }

  private Optional<JsonObject> variable(String name) {
    return server().stream()
        .flatMap(container -> container.objects("env"))
        .filter(variable -> variable.has("name", name))
        .findFirst();
  }

  Optional<Integer> agentPort() {
    return variable(PodVariables.AGENT_PORT)
        .filter(_ -> AgentRuntime.isIn(pod.spec()))
        .flatMap(variable -> variable.text("value"))
        .map(Integer::valueOf);
  }

  /** Returns the service port that the pod declares, on which the operator queries the server. */
  public int port() {
    return server().stream()
        .flatMap(container -> container.objects("ports"))
        .filter(port -> port.has("name", "service"))
        .flatMap(port -> port.integer("containerPort").stream())
        .findFirst()
        .orElse(SERVICE_PORT);
  }

  private Optional<JsonObject> server() {
    return pod.spec().list("containers").maps().stream()
        .filter(one -> one.text("name").filter("aerospike-server"::equals).isPresent())
        .findFirst();
  }

  /** Returns the pod's IP address and DNS names. */
  private TreeSet<String> names() {
    String service = pod.label(ObjectNames.INSTANCE_LABEL).orElse("");
    TreeSet<String> names = new TreeSet<>(List.of(pod.pod().address()));
    StringBuilder name = new StringBuilder(pod.key().name());
    names.add(name.toString());
    for (String part : List.of(service, pod.key().namespace(), "svc", "cluster", "local")) {
      names.add(name.append('.').append(part).toString());
    }
    return names;
  }

  /**
   * Maps the server's paths to volumes. PVCs and hostPath volumes get names that outlive the pod.
   * Other volumes are named after the pod UID, so a recreated pod finds them empty.
   */
  public VolumeMounts mounts() {
    return mounts(ObjectNames.SERVER_CONTAINER);
  }

  /** Like {@link #mounts()}, for any container of the pod. */
  public VolumeMounts mounts(String container) {
    TreeMap<String, String> names = new TreeMap<>();
    for (JsonObject volume : pod.spec().list("volumes").maps()) {
      volume
          .text("persistentVolumeClaim", "claimName")
          .flatMap(claim -> store.get(pod.key().sibling(Kinds.PVC, claim)))
          .map(ServerPodSpec::place)
          .or(() -> volume.text("hostPath", "path").map(path -> pod.pod().node() + ":" + path))
          .ifPresent(lasting -> names.put(volume.text("name").orElse(""), lasting));
    }
    TreeMap<String, String> volumes = new TreeMap<>();
    for (JsonObject mount : mountsOf(container)) {
      String path = mount.text("mountPath").or(() -> mount.text("devicePath")).orElse("");
      String name = names.getOrDefault(mount.text("name").orElse(""), pod.uid().text());
      volumes.put(path, name + mount.text("subPath").map(under -> "/" + under).orElse(""));
    }
    return new VolumeMounts(volumes, pod.uid().text());
  }

  private static String place(StoredObject pvc) {
    return pvc.annotation(SAME_DIRECTORY_AS).orElse(pvc.uid().text());
  }

  /** Returns a container or init container, or an empty object if the pod has none of that name. */
  JsonObject container(String name) {
    return Stream.concat(pod.spec().objects("containers"), pod.spec().objects("initContainers"))
        .filter(one -> one.has("name", name))
        .findFirst()
        .orElse(JsonObject.EMPTY);
  }

  /** Returns the paths of a container's block devices. */
  Set<String> devices(String container) {
    return container(container)
        .objects("volumeDevices")
        .flatMap(device -> device.text("devicePath").stream())
        .collect(Collectors.toSet());
  }

  private List<JsonObject> mountsOf(String name) {
    return Stream.of("volumeMounts", "volumeDevices")
        .map(container(name)::list)
        .flatMap(list -> list.maps().stream())
        .toList();
  }
}
