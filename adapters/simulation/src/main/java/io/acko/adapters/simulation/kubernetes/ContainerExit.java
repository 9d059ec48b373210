package io.acko.adapters.simulation.kubernetes;

/**
 * How the server container terminated.
 *
 * @param message the termination message, or empty
 */
public record ContainerExit(int exitCode, String message) {
  /** An error exit without a message. */
  public static final ContainerExit ERROR = new ContainerExit(1, "");

  /** Killed by SIGKILL. */
  public static final ContainerExit KILLED = new ContainerExit(137, "");
}
