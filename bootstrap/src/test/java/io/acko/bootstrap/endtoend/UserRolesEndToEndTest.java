package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.bootstrap.Wiring;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the permissions that {@code acko rbac} aggregates into the built-in roles. */
@WithControlPlane
class UserRolesEndToEndTest {

  @Test
  @Tag("F169")
  void namespaceEditorCanEditClustersButNotTemplates(ControlPlane controlPlane) {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      String name = rig.namespace.name();
      String role = Wiring.run("rbac", "--lease-namespace", name, "--webhook-name", name);
      List<HasMetadata> objects =
          rig.client.load(new ByteArrayInputStream(role.getBytes(StandardCharsets.UTF_8))).items();
      objects.forEach(one -> rig.client.resource(one).serverSideApply());
      try {
        bind(rig, "edit", "ann");
        bind(rig, "view", "bob");

        await()
            .atMost(OperatorFixture.TIMEOUT)
            .untilAsserted(
                () -> {
                  assertThat(may(rig, "ann", "create", "aerospikeclusters")).isTrue();
                  assertThat(may(rig, "bob", "list", "aerospikeclusters")).isTrue();
                  assertThat(may(rig, "ann", "create", "aerospikerestores")).isTrue();
                  assertThat(may(rig, "bob", "list", "aerospikebackups")).isTrue();
                });
        assertThat(may(rig, "bob", "create", "aerospikeclusters")).isFalse();
        assertThat(may(rig, "bob", "create", "aerospikerestores")).isFalse();
        assertThat(may(rig, "ann", "create", "aerospikeclustertemplates")).isFalse();
      } finally {
        objects.stream()
            .filter(one -> one.getKind().startsWith("ClusterRole"))
            .forEach(one -> rig.client.resource(one).delete());
      }
    }
  }

  private static void bind(OperatorFixture rig, String role, String user) {
    rig.client
        .resource(
            new RoleBindingBuilder()
                .withNewMetadata()
                .withName(user)
                .withNamespace(rig.namespace.name())
                .endMetadata()
                .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", role)
                .addNewSubject("rbac.authorization.k8s.io", "User", user, null)
                .build())
        .create();
  }

  /** Templates are cluster-scoped. */
  private static boolean may(OperatorFixture rig, String user, String verb, String resource) {
    var review =
        new SubjectAccessReviewBuilder()
            .withNewSpec()
            .withUser(user)
            .withNewResourceAttributes()
            .withGroup("acko.io")
            .withNamespace(resource.endsWith("templates") ? null : rig.namespace.name())
            .withVerb(verb)
            .withResource(resource)
            .endResourceAttributes()
            .endSpec()
            .build();
    return rig.client
        .authorization()
        .v1()
        .subjectAccessReview()
        .create(review)
        .getStatus()
        .getAllowed();
  }
}
