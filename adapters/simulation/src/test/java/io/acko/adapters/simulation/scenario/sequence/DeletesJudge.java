package io.acko.adapters.simulation.scenario.sequence;

import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.oracle.Exemption;
import io.acko.adapters.simulation.oracle.SurplusStarts;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.adapters.simulation.scenario.sequence.Failure.Requirement;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.function.Consumer;

/**
 * Checks the records that the client has deleted before the first event. They must not return if a
 * pod could start empty. If they return for another reason ({@link Exemption#COLD_START}), the
 * status must report that at the end of the run.
 */
final class DeletesJudge implements MeshListener {
  private final ClusterUnderTest cluster;
  private final StoredAccounts accounts;
  private final SurplusStarts surplus;
  private final Consumer<Failure> failures;
  private boolean needsReport = true;

  DeletesJudge(
      SimulationEnvironment env,
      ClusterUnderTest cluster,
      StoredAccounts accounts,
      Consumer<Failure> failures) {
    this.cluster = cluster;
    this.accounts = accounts;
    this.failures = failures;
    surplus = new SurplusStarts(env.kubernetes().store(), cluster.mesh());
    env.kubernetes().store().listen(surplus);
    env.kubernetes().api().observe(surplus);
    env.operator().addListener(surplus);
    cluster.mesh().listen(surplus);
    cluster.mesh().listen(this);
  }

  /** Deletes records on the stable cluster. The operator needs some seconds to notice that. */
  void deleteRecords() {
    accounts.openAndDelete(cluster.mesh().running().getFirst());
  }

  /**
   * The operator's knowledge of deletes ends with the status ({@link Exemption#DELETED_BY_USER}).
   */
  void userDeletesStatus() {
    needsReport = false;
  }

  @Override
  public void started(Server server) {
    if (surplus.couldHaveStartedEmpty(server)) {
      requireNone(
          List.of(server),
          "although the pod " + ClusterUnderTest.podOf(server) + " could have started empty");
    }
  }

  /** Fails if a deleted record has returned, whether or not the status reports it. */
  void requireNoneReturned(String situation) {
    requireNone(cluster.mesh().running(), situation);
  }

  private void requireNone(List<Server> servers, String situation) {
    long returned = accounts.deletedOn(servers);
    if (returned > 0) {
      failures.accept(
          new Failure(
              Requirement.DELETES_LAST, returned + " deleted records returned " + situation));
    }
  }

  boolean awaitsReport() {
    return needsReport
        && readable() > 0
        && cluster.status().problem(Reason.DELETED_RECORDS_MAY_HAVE_RETURNED).isEmpty();
  }

  void end() {
    if (awaitsReport()) {
      failures.accept(
          new Failure(Requirement.RETURN_IS_REPORTED, readable() + " deleted records returned"));
    }
  }

  private long readable() {
    return accounts.deletedOn(cluster.servingClusters().stream().flatMap(List::stream).toList());
  }
}
