package io.acko.adapters.testkit.controlplane;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import org.slf4j.LoggerFactory;
import org.testcontainers.DockerClientFactory;

/** Detects Docker. */
final class DockerCheck {
  private DockerCheck() {}

  /** Asks Testcontainers, with its verbose failure logging suppressed. */
  static boolean isDockerRunning() {
    if (!(LoggerFactory.getLogger("org.testcontainers") instanceof Logger logger)) {
      return DockerClientFactory.instance().isDockerAvailable();
    }
    Level before = logger.getLevel();
    logger.setLevel(Level.OFF);
    try {
      return DockerClientFactory.instance().isDockerAvailable();
    } finally {
      logger.setLevel(before);
    }
  }
}
