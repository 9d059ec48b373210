package io.acko.adapters.simulation.scenario.seedrun;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.scenario.Scenario;
import io.acko.adapters.simulation.scenario.Scenario.Profile;
import io.acko.adapters.simulation.scenario.Simulation;
import io.acko.adapters.simulation.scenario.SimulationResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The seeds that have once failed. Add a row with the fix of each new one. */
@Tag("full")
class PastFailuresTest {
  @ParameterizedTest(name = "{1} {2}: {0}")
  @CsvSource({
    "a refilled pod crashes before the operator has recorded it, deletes, 731588",
    "a limit is raised twice during a rollout, routine, 25",
    "the principal refuses the first recluster for a lower factor, short, 1457",
    "a batch restarts while a lower factor waits, durability, 961",
    "pods are replaced while their queries time out, chaos, 1902",
    "the factor is raised while a pod is away, deletes, 1405248",
    "an isolated server misses a query, chaos, 1000662",
    "a rebalance drops replicas before the status is written, short, 1001340",
    "an nsup cycle precedes the rebalance to a lower factor, short, 1001391",
    "the others lose their cluster because another pod is away already, short, 733055",
    "an outdated cache shows an isolated server as never started, swarm, 1001565",
    "the next reconcile is a minute after the recount, routine, 1200010",
    "a drained node stops counting above its threshold, routine, 1200070",
    "a node is split off while another is drained, short, 1200154",
    "a restarted node stops counting above its threshold, routine, 1200410",
    "a missing pod waits behind an unready one after a failed spec, short, 1600199",
    "a pod gets a new PVC before the operator sees it, short, 1610417",
    "two pods stop while the replication factor changes, short, 1611817",
    "a cluster is created again with fewer pods than PVCs, swarm, 1710286",
    "the only pod with records restarts beside a lost machine, short, 1710458",
    "a server that runs alone does not respond in time, short, 1711737",
    "a scale-down follows an earlier loss while clients delete, swarm, 1711585",
    "two pods are split after they recovered without a third, swarm, 1711664",
    "a StatefulSet is restored while the PDB is throttled, short, 1711700",
    "a drained pod returns with a new node ID, durability, 1500701",
    "the port is reverted while a pod starts, mistakes, 1711791",
    "a cluster is created again with two pods fewer than PVCs, chaos, 1810882",
    "all records become small after a truncation, short, 1811479",
    "two pods recover while a third cannot resolve its seeds, swarm, 1811964",
    "a higher limit is reverted before its restart, routine, 1811970",
    "a scale-down follows a truncation, short, 1200431",
    "the replacement of an evicted pod is killed, short, 1200493",
    "a drain follows a scale-down to two pods, short, 1200595",
    "evicted records return after a reset and a scale-down, short, 1200700",
    "a restart follows a lower factor before the recount, routine, 1300290",
    "a disk was filled to the threshold before a truncation, reverts, 1300427",
    "a replacement that ran alone is deleted by force, chaos, 1300602",
    "the cluster did not become stable after a mistake, mistakes, 1301771",
    "the second namespace is created with a mistyped name, mistakes, 1404111",
    "a repair replaces the pod that opened the breaker, mistakes, 187",
    "a server that has not joined still has evicted records, chaos, 1982",
    "the cutoff is reset before a server with evicted records has joined, swarm, 1921666",
    "the cluster recovers and stops again while the operator is paused, short, 1921939",
    "the cluster is created again while one of its PVCs is empty, short, 635",
    "a rack is scaled to zero manually while its change is unschedulable, mistakes, 471",
    "the StatefulSet of one rack is deleted, swarm, 1301946",
    "a replacement is cut off before it is ready, swarm, 1302106",
    "an isolated server gets a write after the others have rebalanced, short, 1302114",
    "the recount follows the last scale-down, routine, 1302450",
    "consent to a drain was requested without a risk, swarm, 1302486",
    "the cutoff is removed while the status cannot be written, swarm, 1302666",
    "consent to a drain was requested without a risk, reverts, 1302707",
    "consent to a drain was requested without a risk, deletes, 1303108",
    "servers evicted records at replication factor three, short, 1400095",
    "a restart to larger storage stopped writes, routine, 1401050",
    "a fitting change was refused with a warning, routine, 1401170",
    "the status of an idle cluster was written, short, 1401674",
    "the PDB of an idle cluster was written, swarm, 1401884",
    "a planned restart loaded deleted records, deletes, 1403268",
    "consent was requested before a new node had counted its records, routine, 1500030",
    "a pod was stopped on an overcommitted node, short, 1500474",
    "consent was requested for a pod in an unknown state, deletes, 1500228",
    "drains were refused for a factor that was not being applied, swarm, 1500444",
    "a ConfigMap changes again after a protective retry has written it, swarm, 2001065",
    "the machines fill up again after the successor was checked, short, 2001893",
    "the user accepts that a restart with one replica loses updates, durability, 3001221",
    "a pod has a grace period of hours, mistakes, 3001231",
    "an ignored pod keeps the only replica on its PVC, reverts, 3002007",
    "the factor was lowered before a scale-down had ended, mistakes, 3002651",
    "a recreated cluster lacks the StatefulSet of one rack, chaos, 3002782",
    "a ConfigMap is edited after a write whose response was lost, swarm, 3001066",
    "a PVC template is reverted after its pods were scheduled, mistakes, 3002811",
    "the factor is lowered to 1 while a drained pod is away, swarm, 3002805",
    "the settings are read while a hold ends, short, 3001874",
    "a removed pod returns because another one has lost its volume, short, 3004173",
    "the status write fails when a deferred factor is lowered, short, 3004280",
    "a pod loses its volume after it has served alone, short, 3004460",
    "a machine is lost just before an orphan is replaced, durability, 3005521",
    "the clock is a day behind when a scale-down is reverted, durability, 3007261",
    "a machine dies with an old pod and one that has just joined, durability, 3007741",
    "evicted records return to a pod that has gained partitions, routine, 3008250",
    "an empty server starts above its threshold and no record has a TTL, routine, 3009010",
    "the factor is lowered to 2 after two pods have lost their records, short, 3008533",
    "a migration setting is edited while a drained pod begins a hold, short, 3007814",
    "a loss is reported cautiously after a lower factor, short, 98",
    "a scale-down is undone before the status shows its start, short, 4100973",
    "all pods start with a ConfigMap that a user has damaged, chaos, 4200482",
    "the cluster is created again during a move to another rack, swarm, 4200805",
    "a pod of a removed rack is restarted while it joins, reverts, 4300067",
    "the factor is raised from 1 while pods fail, swarm, 4300946",
    "a restart repeats an eviction from before the run, swarm, 4300004",
    "an outdated pod returns after two others have failed, short, 3010194",
    "the first pod of a recreated cluster serves alone, short, 3010054",
    "a server that is cut off updates its outdated copy, short, 3009476",
    "a pod that has served alone loses its volume while another copies from it, short, 3010694",
    "a refused drain changed its figures in an idle cluster, routine, 91050250",
    "a pod starts empty while another new server has not joined yet, short, 93010974",
    "the cluster grows while a required member is cut off, short, 94010759",
    "a pod starts empty after its cluster has recovered from a cut-off server, swarm, 98010124"
  })
  void hasNoViolations(String situation, String profile, long seed) {
    SimulationResult outcome = Simulation.run(Scenario.of(Profile.parse(profile), seed));

    assertThat(outcome.violations()).as(() -> situation + ": " + outcome.text()).isEmpty();
  }
}
