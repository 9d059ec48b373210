package io.acko.domain.manifest;

import static io.acko.domain.manifest.ManifestFragments.annotationRef;
import static io.acko.domain.manifest.ManifestFragments.append;
import static io.acko.domain.manifest.ManifestFragments.mount;
import static io.acko.domain.manifest.ManifestFragments.volume;

import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.plan.Manifest;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.Volume;
import io.acko.domain.spec.VolumeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Builds the preflight pod of a rack from its {@link PodTemplate}. A preflight pod is a short-lived
 * pod that tests a change before any database pod is restarted.
 *
 * <p>The pod is Ready when all its containers run, the server has formed a cluster of one node, and
 * the exporter has answered a scrape.
 *
 * <p>The pod's name contains a digest of its content. The digest omits the rack's placement, so
 * racks with the same containers share one preflight pod. If a rack's scheduling constraints
 * change, the digest includes the placement too.
 */
public final class PreflightPodManifest {
  /** The kubelet stops the pod after this time, even if the operator is not running. */
  private static final Duration DEADLINE = Duration.ofMinutes(10);

  private static final String SCRATCH_VOLUME = "aerospike-preflight";
  private static final JsonObject SCRATCH_MOUNT =
      mount(SCRATCH_VOLUME, PreflightConf.SCRATCH_DIRECTORY);

  /**
   * Fields that the preflight pod omits. With these fields, the preflight pod could evict a
   * database pod or take its place.
   */
  private static final List<String> OMITTED_POD_FIELDS =
      List.of("affinity", "topologySpreadConstraints", "priorityClassName", "hostNetwork");

  /**
   * Fields that the containers of the preflight pod omit. Probes and hooks may depend on the real
   * cluster, or act on it. A resize policy that restarts a container is not allowed, because the
   * preflight pod has {@code restartPolicy: Never}.
   */
  private static final List<String> OMITTED_CONTAINER_FIELDS =
      List.of(
          "startupProbe",
          "readinessProbe",
          "livenessProbe",
          "lifecycle",
          "ports",
          "volumeDevices",
          "resizePolicy");

  /** The operator's containers that every preflight pod needs for its server. */
  private static final Set<String> OWN_CONTAINERS =
      Set.of(
          ObjectNames.AGENT_CONTAINER,
          ObjectNames.INIT_CONTAINER,
          ObjectNames.DIRECTORIES_CONTAINER,
          ObjectNames.SERVER_CONTAINER);

  private static final Set<String> OMITTED_ANNOTATIONS =
      Set.of(
          ObjectNames.CONFIG_HASH,
          ObjectNames.POD_SPEC_HASH,
          ObjectNames.TEMPLATE_HASH,
          ObjectNames.FIXED_HASH,
          ObjectNames.BLOCKED_NODES,
          // The metrics of a lone, empty server would raise alerts.
          "prometheus.io/scrape");

  private final ClusterResource owner;
  private final Rack rack;
  private final DefaultSecurityContext security;
  private final Map<String, String> labels;
  private final ServerConfig config;
  private final String agentImage;

  /** The PVC and hostPath volumes, which the preflight pod replaces with emptyDirs. */
  private final List<Volume> replaced;

  private PreflightPodManifest(
      ClusterResource owner,
      Rack rack,
      DefaultSecurityContext security,
      Map<String, String> labels,
      String agentImage) {
    this.agentImage = agentImage;
    this.owner = owner;
    this.labels = labels;
    this.security = security;
    this.rack = rack;
    this.config = ServerConfig.of(owner.spec(), rack);
    this.replaced =
        owner.spec().storageOf(rack).volumes().stream()
            .filter(
                volume ->
                    volume.source() instanceof VolumeSource.PvcTemplate || volume.isHostPath())
            .toList();
  }

  /**
   * The desired pod in all its sizes. The spec must be valid.
   *
   * @param labels the user's labels that the pod gets
   */
  public static PreflightPods of(
      ClusterResource owner,
      Rack rack,
      DefaultSecurityContext security,
      Map<String, String> labels,
      String agentImage) {
    return new PreflightPodManifest(owner, rack, security, labels, agentImage).build();
  }

  /**
   * Returns the pod that tests an {@link AgentImage}, in its small sizes. It has none of the user's
   * containers, because the user has not asked for a test. It has no deadline, so that the kubelet
   * goes on trying to pull the image.
   */
  static List<Manifest> ofAgent(
      ClusterResource owner,
      Rack rack,
      DefaultSecurityContext security,
      Map<String, String> labels,
      String image) {
    ObjectNames names = owner.names();
    JsonObject full = of(owner, rack, security, Map.of(), image).fullSize().body();
    JsonObject annotations = full.map("metadata").map("annotations");
    JsonObject spec =
        withPull(onlyOwn(onlyOwn(full.map("spec"), "initContainers"), "containers"), image)
            .without("activeDeadlineSeconds");
    return PreflightSize.ALL.stream()
        .map(size -> size.applyTo(spec))
        .distinct()
        .map(
            small ->
                Manifest.owned(
                    owner,
                    names.preflightPod(
                        AgentImage.testDigest(
                            image, JsonDigest.of(JsonArray.of(small, annotations)))),
                    ManifestFragments.labels(labels, names.preflightLabels()),
                    annotations,
                    JsonObject.of("spec", small)))
        .toList();
  }

  /**
   * A Kubernetes node can have the image from a pod with other credentials, such as the operator's,
   * so only a pull shows that every node can get it. A name without a slash, as {@code
   * install-local} uses it, is in no registry.
   */
  private static JsonObject withPull(JsonObject spec, String image) {
    JsonValue policy = JsonValue.of(image.contains("/") ? "Always" : "IfNotPresent");
    return spec.with(
        "initContainers",
        JsonArray.of(
            spec.objects("initContainers")
                .map(one -> one.has("image", image) ? one.with("imagePullPolicy", policy) : one)
                .toList()));
  }

  private static JsonObject onlyOwn(JsonObject spec, String list) {
    return spec.with(
        list,
        JsonArray.of(
            spec.objects(list).filter(one -> OWN_CONTAINERS.contains(name(one))).toList()));
  }

  /**
   * Returns whether a problem may be caused by the preflight pod itself, which has no raw devices
   * and sees no files of the host.
   */
  public static boolean lacksVolumes(ClusterResource owner, Rack rack, PodProblem problem) {
    List<Volume> volumes = owner.spec().storageOf(rack).volumes();
    if (Set.of(ObjectNames.SERVER_CONTAINER, ObjectNames.DIRECTORIES_CONTAINER)
        .contains(problem.container())) {
      // An empty directory cannot replace a file or a socket, such as /etc/localtime or /dev/log.
      return volumes.stream()
          .filter(Volume::isHostPath)
          .flatMap(volume -> volume.aerospike().stream())
          .anyMatch(
              mount ->
                  problem.reason() == FailureReason.MOUNT_FAILED
                      || problem.text().contains(mount.path() + ":"));
    }
    return volumes.stream()
        .filter(volume -> volume.isBlock() || volume.isHostPath())
        .flatMap(
            volume -> Stream.concat(volume.sidecars().stream(), volume.initContainers().stream()))
        .anyMatch(mount -> mount.containerName().equals(problem.container()));
  }

  private PreflightPods build() {
    ObjectNames names = owner.names();
    JsonObject template =
        new PodTemplate(names, owner.spec(), rack, Optional.empty(), security, agentImage).build();
    JsonObject real = template.map("spec");
    PreflightConf adapter =
        new PreflightConf(
            replaced.stream().filter(volume -> !volume.isBlock()).map(Volume::mount).toList(),
            owner.spec().pod().hostNetwork());
    ConfFile conf = adapter.adapt(config.withoutSeeds(names, owner.spec()));
    JsonObject files =
        ConfigMapManifest.of(owner, rack, conf.text(), JsonObject.EMPTY, JsonObject.EMPTY)
            .body()
            .map("data");

    JsonObject annotations =
        without(template.map("metadata").map("annotations"), OMITTED_ANNOTATIONS);
    for (var file : files.entries().entrySet()) {
      annotations = annotations.with(ObjectNames.PREFLIGHT_FILE + file.getKey(), file.getValue());
    }
    JsonObject spec =
        without(real, OMITTED_POD_FIELDS)
            .overlaidBy(
                JsonObject.build()
                    .put("restartPolicy", "Never")
                    .put("activeDeadlineSeconds", DEADLINE.toSeconds())
                    .put("terminationGracePeriodSeconds", 1)
                    .build())
            .with("containers", containers(real))
            .with("initContainers", initContainers(real))
            .with("volumes", volumes(real, files));
    SchedulingConstraints constraints = SchedulingConstraints.read(real);
    boolean keepsPlacement =
        SchedulingConstraints.applied(owner, rack.id(), security).equals(Optional.of(constraints));
    JsonObject affinity = real.map("affinity").without("podAntiAffinity");
    Manifest fullSize = pod(spec, affinity, annotations, keepsPlacement);
    // Several sizes often give the same spec. Each pod is built only once, because hashing is slow.
    List<JsonObject> smallSpecs =
        PreflightSize.ALL.stream()
            .map(size -> size.applyTo(spec))
            .distinct()
            .filter(small -> !small.equals(spec))
            .toList();
    List<Manifest> pods = new ArrayList<>();
    for (JsonObject small : smallSpecs) {
      pods.add(pod(small, affinity, annotations, keepsPlacement));
    }
    // A full-size pod would make an autoscaler add a machine, so it is tried first only if the
    // placement or the resources change.
    pods.add(keepsPlacement && keepsResources(real) ? pods.size() : 0, fullSize);
    return new PreflightPods(fullSize, pods);
  }

  /**
   * Returns whether every container has the same resources as in the last applied spec. A
   * LimitRange or a quota judges each container, so equal totals are not enough.
   */
  private boolean keepsResources(JsonObject real) {
    return owner
        .appliedSpec()
        .flatMap(
            applied ->
                applied
                    .rack(rack.id())
                    .map(
                        one ->
                            new PodTemplate(
                                owner.names(),
                                applied,
                                one,
                                Optional.empty(),
                                security,
                                agentImage)))
        .filter(template -> resources(template.podSpec()).equals(resources(real)))
        .isPresent();
  }

  private static List<JsonObject> resources(JsonObject podSpec) {
    return Stream.of("initContainers", "containers")
        .flatMap(podSpec::objects)
        .map(container -> container.map("resources"))
        .toList();
  }

  private Manifest pod(
      JsonObject spec, JsonObject affinity, JsonObject annotations, boolean keepsPlacement) {
    ObjectNames names = owner.names();
    JsonObject placed = affinity.isEmpty() ? spec : spec.with("affinity", affinity);
    String digest = JsonDigest.of(JsonArray.of(keepsPlacement ? spec : placed, annotations));
    return Manifest.owned(
        owner,
        names.preflightPod(digest),
        ManifestFragments.labels(labels, names.preflightLabels()),
        annotations,
        JsonObject.of("spec", placed));
  }

  private JsonArray containers(JsonObject real) {
    List<JsonObject> containers = new ArrayList<>();
    for (JsonObject one : real.list("containers").maps()) {
      containers.add(container(one));
      if (name(one).equals(ObjectNames.EXPORTER_CONTAINER)
          && ExporterSidecar.listensOnItsPort(owner.spec().monitoring())) {
        containers.add(PreflightScrape.of(owner, one, config.servicePort(), SCRATCH_MOUNT));
      }
    }
    return JsonArray.of(containers);
  }

  private JsonObject container(JsonObject real) {
    JsonObject container = PreflightLoopback.container(without(real, OMITTED_CONTAINER_FIELDS));
    if (container.get("volumeMounts").isPresent()) {
      container =
          container.with(
              "volumeMounts",
              JsonArray.of(
                  real.objects("volumeMounts")
                      .filter(mount -> !name(mount).equals(ObjectNames.ADVERTISED_VOLUME))
                      .toList()));
    }
    return name(real).equals(ObjectNames.SERVER_CONTAINER)
        ? append(container, "volumeMounts", List.of(SCRATCH_MOUNT))
            .with("readinessProbe", ServerProbes.serving(config.servicePort()))
        : container;
  }

  /**
   * Omits the user's privileged init containers. Such a container may prepare the devices of its
   * host, which would erase the data of a database pod on that host.
   */
  private JsonArray initContainers(JsonObject real) {
    List<JsonObject> containers = new ArrayList<>();
    for (JsonObject init : real.list("initContainers").maps()) {
      if (name(init).equals(ObjectNames.REFILL_CONTAINER)) {
        continue; // The preflight pod has no records to empty.
      }
      if (OWN_CONTAINERS.contains(name(init))
          || !init.map("securityContext").isTrue("privileged")) {
        containers.add(container(init));
      }
    }
    return JsonArray.of(containers);
  }

  /**
   * Returns the pod's volumes. The configuration comes from annotations of the pod, because the
   * rack's ConfigMap still has the files from before the change.
   */
  private JsonArray volumes(JsonObject real, JsonObject files) {
    List<String> empty =
        Stream.concat(replaced.stream().map(Volume::name), Stream.of(SCRATCH_VOLUME)).toList();
    List<JsonObject> items =
        files.entries().keySet().stream()
            .map(
                file ->
                    JsonObject.of("path", file)
                        .with("fieldRef", annotationRef(ObjectNames.PREFLIGHT_FILE + file)))
            .toList();
    List<JsonObject> volumes = new ArrayList<>();
    for (JsonObject volume : real.list("volumes").maps()) {
      String name = name(volume);
      if (name.equals(VolumeLayout.CONFIG_MAP_VOLUME)) {
        volumes.add(volume(name, "downwardAPI", JsonObject.of("items", JsonArray.of(items))));
      } else if (!empty.contains(name)
          && !Set.of(ObjectNames.ADVERTISED_VOLUME, ObjectNames.REFILL_CONTAINER).contains(name)) {
        volumes.add(volume);
      }
    }
    empty.forEach(name -> volumes.add(volume(name, "emptyDir", JsonObject.EMPTY)));
    return JsonArray.of(volumes);
  }

  private static String name(JsonObject object) {
    return object.text("name").orElse("");
  }

  private static JsonObject without(JsonObject object, Iterable<String> fields) {
    JsonObject rest = object;
    for (String field : fields) {
      rest = rest.without(field);
    }
    return rest;
  }
}
