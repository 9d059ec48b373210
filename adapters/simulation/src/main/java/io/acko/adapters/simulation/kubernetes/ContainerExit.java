package io.acko.adapters.simulation.kubernetes;

/**
 * How the server container terminated.
 *
 * @param log the end of its log, or empty
 */
public record ContainerExit(int exitCode, String log) {
  /** An error exit without log output. */
  public static final ContainerExit ERROR = new ContainerExit(1, "");

  /** Killed by SIGKILL. */
  public static final ContainerExit KILLED = new ContainerExit(137, "");
}
