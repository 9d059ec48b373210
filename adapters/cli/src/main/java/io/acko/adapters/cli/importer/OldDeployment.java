package io.acko.adapters.cli.importer;

import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.ui.file.EmbeddedConf;
import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The number of pods and the server version of the cluster that is imported. If its {@code
 * aerospike.conf} is inside YAML, such as manifests or Helm values, the rest of that YAML may state
 * them. A value is empty if the YAML does not state it, or if it is ambiguous.
 *
 * @param candidates describes the workloads that state a number of pods, if it is unclear which of
 *     them runs the configuration
 */
record OldDeployment(
    Optional<Integer> pods, Optional<ServerVersion> version, List<String> candidates) {
  private static final List<String> WORKLOADS = List.of("StatefulSet", "Deployment");

  /**
   * Matches only server images. The tag of another image, such as aerospike-tools, is not a server
   * version.
   */
  private static final String SERVER_IMAGE = "(.*/)?aerospike(-server[\\w-]*)?:.*";

  /**
   * Reads the size and version from the chart values next to a configuration, or from the workload
   * that mounts the configuration.
   *
   * @param copies all occurrences of the same {@code aerospike.conf} in the documents
   */
  static OldDeployment of(List<EmbeddedConf> copies, List<ParsedResource> documents) {
    if (copies.size() == 1 && copies.getFirst().document().kind().isEmpty()) {
      return ofChartValues(copies.getFirst());
    }
    List<JsonObject> specs =
        documents.stream()
            .filter(one -> WORKLOADS.contains(one.kind()))
            .filter(one -> copies.stream().anyMatch(conf -> mounts(one, conf.document())))
            .map(one -> one.object().map("spec"))
            .toList();
    // Several workloads can be the racks of one cluster, or separate clusters.
    if (specs.size() != 1) {
      return new OldDeployment(Optional.empty(), Optional.empty(), candidates(documents));
    }
    JsonObject spec = specs.getFirst();
    return stated(
        spec.integer("replicas"),
        spec.objects("template", "spec", "containers").flatMap(one -> one.text("image").stream()));
  }

  /** Fills in the options that the user has not given. */
  ConfImport.Options complete(ConfImport.Options given) {
    return new ConfImport.Options(
        given.name(),
        given.size().or(() -> pods),
        given.image(),
        given.deviceBytes(),
        given.serverVersion().or(() -> version));
  }

  /** Returns notes for the user about the values that {@link #complete} takes from the YAML. */
  List<String> notes(ConfImport.Options given) {
    List<String> notes = new ArrayList<>();
    if (given.size().isEmpty() && pods.isPresent()) {
      notes.add(
          "size %d: the number of pods in the YAML. To change it, use --size"
              .formatted(pods.get()));
    }
    if (given.size().isEmpty() && !candidates.isEmpty()) {
      notes.add(
          String.join(", ", candidates)
              + ". The import takes the size from a workload only if exactly one mounts this configuration, so use --size");
    }
    if (given.serverVersion().isEmpty() && version.isPresent()) {
      notes.add(
          "old server %s: the version of the image in the YAML. To change it, use --server-version"
              .formatted(version.get().text()));
    }
    notes.add(
        "the other fields of the YAML, such as resources, StorageClasses and scheduling, are not imported");
    return notes;
  }

  /**
   * Reads Helm values. The number of pods is {@code replicaCount} in the chart stable/aerospike,
   * and {@code dbReplicas} in the chart aerospike/aerospike.
   */
  private static OldDeployment ofChartValues(EmbeddedConf conf) {
    // Read the values at the same level as the configuration. If Aerospike is a subchart, the top
    // level describes another application.
    List<String> path = List.of(conf.path().split("\\.", -1));
    JsonObject values = conf.document().object();
    for (String parent : path.subList(0, path.size() - 1)) {
      values = values.map(parent);
    }
    return stated(
        values.integer(values.has("dbReplicas") ? "dbReplicas" : "replicaCount"),
        values.text("image", "tag").map("aerospike:"::concat).stream());
  }

  private static OldDeployment stated(Optional<Integer> pods, Stream<String> images) {
    return new OldDeployment(
        pods.filter(count -> count > 0),
        images
            .filter(image -> image.matches(SERVER_IMAGE))
            .flatMap(
                image -> ServerVersion.inImage(image).flatMap(ServerVersion::minorVersion).stream())
            .filter(version -> version.major() >= ConfImport.OLDEST_MAJOR_VERSION)
            .findFirst(),
        List.of());
  }

  private static boolean mounts(ParsedResource workload, ParsedResource holder) {
    return workload.namespace().equals(holder.namespace())
        && workload
            .object()
            .objects("spec", "template", "spec", "volumes")
            .anyMatch(
                volume ->
                    volume.map("configMap").has("name", holder.name())
                        || volume.map("secret").has("secretName", holder.name()));
  }

  private static List<String> candidates(List<ParsedResource> documents) {
    return documents.stream()
        .filter(one -> WORKLOADS.contains(one.kind()))
        .flatMap(
            one ->
                one.object().map("spec").integer("replicas").stream()
                    .map(
                        count -> "%s %s has replicas: %d".formatted(one.kind(), one.name(), count)))
        .toList();
  }
}
