package io.acko.adapters.kubernetes.leader;

import java.util.Optional;

/** The lifecycle of leader election. Start it once and close it once. */
public interface LeaderElection extends AutoCloseable {

  /**
   * Starts trying to acquire the Lease.
   *
   * @param started called once, when this replica first becomes the leader
   * @param lost called once, when leadership is lost; the process must then exit
   */
  void start(Runnable started, Runnable lost);

  /**
   * Returns why this replica cannot take part in the election, such as a missing permission. An
   * outage of the API server that begins after a successful start is not reported here.
   */
  Optional<String> notReadyReason();

  /**
   * Releases the Lease, so that another replica can take over immediately. Call it after the last
   * write.
   */
  @Override
  void close();
}
