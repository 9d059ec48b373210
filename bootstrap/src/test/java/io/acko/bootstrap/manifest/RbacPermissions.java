package io.acko.bootstrap.manifest;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.Role;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Extracts the operator's permissions from RBAC manifests. */
public final class RbacPermissions {
  private RbacPermissions() {}

  /** Returns permissions in the form {@code patch apps/statefulsets}. */
  public static Set<String> of(List<HasMetadata> objects) {
    return objects.stream()
        .flatMap(RbacPermissions::rules)
        .flatMap(RbacPermissions::verbs)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Aggregated roles are for users, not for the operator. */
  private static boolean isAggregated(ClusterRole role) {
    return role.getMetadata().getLabels().keySet().stream()
        .anyMatch(label -> label.startsWith("rbac.authorization.k8s.io/aggregate-to-"));
  }

  private static Stream<PolicyRule> rules(HasMetadata object) {
    return switch (object) {
      case Role role -> role.getRules().stream();
      case ClusterRole role when !isAggregated(role) -> role.getRules().stream();
      default -> Stream.empty();
    };
  }

  private static Stream<String> verbs(PolicyRule rule) {
    return rule.getVerbs().stream()
        .flatMap(
            verb ->
                rule.getResources().stream()
                    .map(kind -> verb + " " + rule.getApiGroups().getFirst() + "/" + kind));
  }
}
