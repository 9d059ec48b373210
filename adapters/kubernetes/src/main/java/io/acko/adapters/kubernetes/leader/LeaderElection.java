package io.acko.adapters.kubernetes.leader;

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
   * Releases the Lease, so that another replica can take over immediately. Call it after the last
   * write.
   */
  @Override
  void close();
}
