package io.acko.domain.pod;

/** What an attempt to connect shows about a server. */
public enum PortState {
  /** The port has accepted the connection. */
  OPEN,
  /** The pod exists and has refused the connection, so its server does not run. */
  REFUSED,
  /** The name resolves, but the pod has neither accepted nor refused the connection. */
  SILENT,
  /** The name does not resolve: the pod does not exist, or DNS fails. */
  UNRESOLVED
}
