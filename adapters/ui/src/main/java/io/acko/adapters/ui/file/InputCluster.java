package io.acko.adapters.ui.file;

import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.domain.admission.rules.ResourceKind;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import java.util.List;
import java.util.Optional;

/** A cluster of a file, to be looked at with or without one that it would replace. */
public record InputCluster(ClusterKey key, ParsedResource given, OfflineValidator judging) {

  /**
   * The clusters among the objects of files.
   *
   * @param namespace of those that name none
   * @param from how the user called the files, for the message that there is none
   */
  public static List<InputCluster> all(List<ParsedResource> files, String namespace, String from) {
    OfflineValidator judging = new OfflineValidator(files);
    List<InputCluster> clusters =
        files.stream()
            .filter(given -> OfflineValidator.kind(given).equals(Optional.of(ResourceKind.CLUSTER)))
            .map(given -> new InputCluster(key(given, namespace), given, judging))
            .toList();
    if (clusters.isEmpty()) {
      throw new UsageException(
          "no AerospikeCluster of acko.io in " + from + "; " + InputFiles.told(files));
    }
    return clusters;
  }

  private static ClusterKey key(ParsedResource given, String namespace) {
    String own = given.namespace();
    String chosen = own.isEmpty() ? namespace : own;
    if (!Namespaces.canBe(chosen)) {
      String where = own.isEmpty() ? "--namespace" : given.place("metadata.namespace");
      throw new UsageException(
          where + ": " + Namespaces.refusal(chosen) + "; " + Namespaces.ADVICE);
    }
    if (given.name().isEmpty()) {
      throw new UsageException(
          given.place("metadata") + ": metadata.name is missing, and the objects are named by it");
    }
    return new ClusterKey(chosen, given.name());
  }

  /** What admission would say of it. */
  public ValidationResult judged(Optional<JsonObject> before) {
    return judging.judge(given, ResourceKind.CLUSTER, before);
  }

  /** The object as it would be stored. */
  public JsonObject completed(Optional<JsonObject> before) {
    return judging.completed(given, ResourceKind.CLUSTER, before);
  }

  /** The spec as it would be stored. */
  public ClusterSpec spec(Optional<JsonObject> before) {
    return ClusterSpec.read(completed(before).map("spec"));
  }
}
