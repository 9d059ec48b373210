package io.acko.domain.pod;

/** The names of environment variables that the pod template sets and the pod's rules read. */
public final class PodVariables {
  /** The number of the admin port, if the pod is to have one. */
  public static final String ADMIN_PORT = "ACKO_ADMIN_PORT";

  /** The number of the port on which the agent reports its state, if it is to do so. */
  public static final String AGENT_PORT = "ACKO_AGENT_PORT";

  /**
   * The only address at which the agent listens. It is set on the host network, where the machine
   * may also have a public address.
   */
  public static final String AGENT_ADDRESS = "ACKO_AGENT_ADDRESS";

  private PodVariables() {}
}
