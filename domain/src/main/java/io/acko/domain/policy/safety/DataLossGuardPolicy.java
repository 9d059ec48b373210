package io.acko.domain.policy.safety;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.disruption.DataLossOverride;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.TemplateResolution;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.topology.NonPersistentNamespaces;
import io.acko.domain.state.topology.RackTopology;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Holds back a spec with which servers would start without the records that they have. */
public final class DataLossGuardPolicy implements ReconcilePolicy {
  private static final String DROPPED =
      "may have records and is not in the spec any more; write it again";
  private static final String MOVED =
      "may not wake where its records are; change its storage only while the cluster is awake,"
          + " and let that roll end before it hibernates";
  private static final String THINNED =
      "is to have one copy while pods leave, each of which would take its share of the"
          + " records along; keep two copies";

  @Override
  public PolicyResult examine(ReconcileContext situation) {
    if (situation.resource().template() instanceof TemplateResolution.Unavailable) {
      return new PolicyResult.InSync();
    }
    return unlessGivenUp(situation, dropped(situation), DROPPED)
        .or(() -> unlessGivenUp(situation, moved(situation), MOVED))
        .or(() -> unlessGivenUp(situation, thinned(situation), THINNED))
        .orElseGet(PolicyResult.InSync::new);
  }

  private static Optional<PolicyResult> unlessGivenUp(
      ReconcileContext situation, Stream<String> namespaces, String why) {
    return namespaces
        .filter(name -> !DataLossOverride.in(situation.resource().annotations()).covers(name))
        .findFirst()
        .map(name -> hold(name, why));
  }

  private static PolicyResult hold(String namespace, String why) {
    String what =
        "nothing is applied: namespace " + namespace + " " + why + ", or give its records up: ";
    return new PolicyResult.Wait(
        new WaitReason(
            "SpecWouldLoseData", what + DataLossOverride.how(namespace), Optional.empty()));
  }

  /** Those that a file still has. */
  private static Stream<String> dropped(ReconcileContext situation) {
    Set<String> wanted = names(situation.spec());
    return files(situation)
        .flatMap(file -> file.namespaces().stream())
        .filter(name -> !wanted.contains(name) && mayHaveRecords(situation, name));
  }

  /** The gate would ask too, but only when the second copies are gone already. */
  private static Stream<String> thinned(ReconcileContext situation) {
    return RackTopology.of(situation.observed()).sets().stream()
            .allMatch(set -> set.replicas() <= set.target())
        ? Stream.empty()
        : files(situation)
            .flatMap(ReplicationFactors.of(situation.spec())::singleUnlike)
            .filter(name -> mayHaveRecords(situation, name));
  }

  private static Stream<ReplicationFactors> files(ReconcileContext situation) {
    return RackTopology.of(situation.observed()).sets().stream()
        .flatMap(set -> situation.owned(situation.names().configMap(set.id())).stream())
        .map(file -> ReplicationFactors.inFile(file.body().map("data")));
  }

  /** Where nobody tells, one has records if it was ever brought about. */
  private static boolean mayHaveRecords(ReconcileContext situation, String name) {
    ObservedCluster observed = situation.observed();
    List<Optional<Long>> counts =
        observed.servers().stream()
            .map(
                server ->
                    observed.node(server.pod()).then(node -> node.masterObjects(name)).known())
            .toList();
    boolean unknown = counts.isEmpty() || counts.stream().anyMatch(Optional::isEmpty);
    return counts.stream().anyMatch(count -> count.orElse(0L) > 0)
        || (unknown && reached(situation).filter(spec -> names(spec).contains(name)).isPresent());
  }

  private static Stream<String> moved(ReconcileContext situation) {
    return reached(situation).filter(_ -> situation.resource().rests()).stream()
        .flatMap(
            before ->
                runsAThirdConfiguration(situation, before)
                    ? names(situation.spec()).stream()
                    : NonPersistentNamespaces.moved(before, situation.spec(), situation.names())
                        .stream());
  }

  /** Of a roll that was overtaken by another change: nobody knows where such a server stores. */
  private static boolean runsAThirdConfiguration(ReconcileContext situation, ClusterSpec before) {
    List<String> known =
        Stream.of(before, situation.spec())
            .flatMap(spec -> spec.racks().stream().map(rack -> ServerConfig.of(spec, rack).hash()))
            .toList();
    return situation.ledger().hibernation().isEmpty()
        && situation.observed().pods().stream()
            .anyMatch(pod -> pod.isServerReady() && !known.contains(pod.runningHash()));
  }

  private static Optional<ClusterSpec> reached(ReconcileContext situation) {
    return situation.resource().status().appliedSpec().map(ClusterSpec::read);
  }

  private static Set<String> names(ClusterSpec spec) {
    return ReplicationFactors.of(spec).namespaces();
  }
}
