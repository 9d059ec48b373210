package io.acko.domain.concern.custody;

import io.acko.domain.cluster.ClusterSpec;
import io.acko.domain.concern.Concern;
import io.acko.domain.concern.Situation;
import io.acko.domain.concern.Verdict;
import io.acko.domain.decision.Awaited;
import io.acko.domain.disruption.Consent;
import io.acko.domain.formation.Formation;
import io.acko.domain.live.Factors;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.TemplateUse;
import io.acko.domain.server.ServerConfig;
import io.acko.domain.sleep.Forgetful;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Holds back a spec with which servers would start without the records that they have. */
public final class CustodyPolicy implements Concern {
  private static final String DROPPED =
      "may have records and is not in the spec any more; write it again";
  private static final String MOVED =
      "may not wake where its records are; change its storage only while the cluster is awake,"
          + " and let that roll end before it hibernates";
  private static final String THINNED =
      "is to have one copy while pods leave, each of which would take its share of the"
          + " records along; keep two copies";

  @Override
  public Verdict examine(Situation situation) {
    if (situation.resource().template() instanceof TemplateUse.Awaited) {
      return new Verdict.Satisfied();
    }
    return unlessGivenUp(situation, dropped(situation), DROPPED)
        .or(() -> unlessGivenUp(situation, moved(situation), MOVED))
        .or(() -> unlessGivenUp(situation, thinned(situation), THINNED))
        .orElseGet(Verdict.Satisfied::new);
  }

  private static Optional<Verdict> unlessGivenUp(
      Situation situation, Stream<String> namespaces, String why) {
    return namespaces
        .filter(name -> !Consent.in(situation.resource().annotations()).covers(name))
        .findFirst()
        .map(name -> hold(name, why));
  }

  private static Verdict hold(String namespace, String why) {
    String what =
        "nothing is applied: namespace " + namespace + " " + why + ", or give its records up: ";
    return new Verdict.Hold(
        new Awaited("RecordsLeftBehind", what + Consent.how(namespace), Optional.empty()));
  }

  /** Those that a file still has. */
  private static Stream<String> dropped(Situation situation) {
    Set<String> wanted = names(situation.spec());
    return files(situation)
        .flatMap(file -> file.namespaces().stream())
        .filter(name -> !wanted.contains(name) && mayHaveRecords(situation, name));
  }

  /** The gate would ask too, but only when the second copies are gone already. */
  private static Stream<String> thinned(Situation situation) {
    return Formation.of(situation.observed()).sets().stream()
            .allMatch(set -> set.replicas() <= set.target())
        ? Stream.empty()
        : files(situation)
            .flatMap(Factors.of(situation.spec())::singleUnlike)
            .filter(name -> mayHaveRecords(situation, name));
  }

  private static Stream<Factors> files(Situation situation) {
    return Formation.of(situation.observed()).sets().stream()
        .flatMap(set -> situation.owned(situation.names().configMap(set.id())).stream())
        .map(file -> Factors.inFile(file.body().map("data")));
  }

  /** Where nobody tells, one has records if it was ever brought about. */
  private static boolean mayHaveRecords(Situation situation, String name) {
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

  private static Stream<String> moved(Situation situation) {
    return reached(situation).filter(_ -> situation.resource().rests()).stream()
        .flatMap(
            before ->
                runsAThirdConfiguration(situation, before)
                    ? names(situation.spec()).stream()
                    : Forgetful.moved(before, situation.spec(), situation.names()).stream());
  }

  /** Of a roll that was overtaken by another change: nobody knows where such a server stores. */
  private static boolean runsAThirdConfiguration(Situation situation, ClusterSpec before) {
    List<String> known =
        Stream.of(before, situation.spec())
            .flatMap(spec -> spec.racks().stream().map(rack -> ServerConfig.of(spec, rack).hash()))
            .toList();
    return situation.ledger().hibernation().isEmpty()
        && situation.observed().pods().stream()
            .anyMatch(pod -> pod.isServerReady() && !known.contains(pod.runningHash()));
  }

  private static Optional<ClusterSpec> reached(Situation situation) {
    return situation.resource().status().appliedSpec().map(ClusterSpec::read);
  }

  private static Set<String> names(ClusterSpec spec) {
    return Factors.of(spec).namespaces();
  }
}
