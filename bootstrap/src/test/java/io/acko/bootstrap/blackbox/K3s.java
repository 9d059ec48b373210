package io.acko.bootstrap.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.controlplane.ControlPlaneSettings;
import java.nio.file.Path;
import org.testcontainers.k3s.K3sContainer;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/** A single-node K3s in Docker that has the operator image of this build. */
final class K3s {
  private static final Path OPERATOR_IMAGE = Path.of("target", "acko-image.tar");

  /** K3s imports the archives in this directory when it starts. */
  private static final String IMPORTED = "/var/lib/rancher/k3s/agent/images/acko.tar";

  private K3s() {}

  static K3sContainer start() {
    assertThat(OPERATOR_IMAGE)
        .withFailMessage(
            "KUBECONFIG is not set, and K3s needs %s. Set KUBECONFIG, or build the image with"
                + " mvn -pl bootstrap -am -DskipTests package jib:buildTar.",
            OPERATOR_IMAGE.toAbsolutePath())
        .exists();
    K3sContainer container =
        new K3sContainer(DockerImageName.parse(ControlPlaneSettings.k3sImage()));
    container.withCopyFileToContainer(MountableFile.forHostPath(OPERATOR_IMAGE), IMPORTED).start();
    return container;
  }
}
