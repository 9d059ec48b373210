package io.acko.adapters.cli.command;

import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.ui.file.OfflineValidator;
import io.acko.adapters.ui.file.UsageException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks the current objects that {@code --from} names. */
final class FromOption {
  private FromOption() {}

  /**
   * Rejects an object whose current version, of the same kind and name, is in another Kubernetes
   * namespace. The output of kubectl has a namespace, which a manifest often omits. The object
   * would then count as new, and no rule for updates would apply.
   *
   * @param namespace the namespace of the objects that specify none
   */
  static void requireSameNamespaces(
      List<ParsedResource> given, List<ParsedResource> current, String namespace) {
    List<ParsedResource> removed = without(current, given, namespace);
    for (ParsedResource added : without(given, current, namespace)) {
      for (ParsedResource old : removed) {
        if (old.kind().equals(added.kind()) && old.name().equals(added.name())) {
          throw new UsageException(
              "%s: --from has %s/%s only in another namespace (%s); set the same metadata.namespace in both"
                  .formatted(
                      added.location("metadata"),
                      added.kind(),
                      added.name(),
                      old.location("metadata.namespace")));
        }
      }
    }
  }

  private static List<ParsedResource> without(
      List<ParsedResource> all, List<ParsedResource> others, String namespace) {
    Set<List<String>> excluded =
        others.stream().map(one -> identity(one, namespace)).collect(Collectors.toSet());
    return all.stream()
        .filter(one -> OfflineValidator.kind(one).isPresent())
        .filter(one -> !excluded.contains(identity(one, namespace)))
        .toList();
  }

  private static List<String> identity(ParsedResource object, String namespace) {
    return List.of(
        object.kind(),
        object.name(),
        object.namespace().isEmpty() ? namespace : object.namespace());
  }
}
