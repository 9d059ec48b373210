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
   * Rejects an object if {@code --from} seems to have its current version, with the same kind and
   * name, in another Kubernetes namespace.
   *
   * <p>This happens when {@code --from} is the output of kubectl, which has a namespace, and the
   * new manifest omits the namespace. Without this check, the object would count as new, and the
   * validation rules for updates would be skipped.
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
