package io.acko.application.reconcile;

import io.acko.domain.Clusters;
import io.acko.domain.TestCluster;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.PodAdmission;
import io.acko.domain.observation.SuccessorFacts;
import io.acko.domain.observation.SuccessorQuery;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The answer of a Kubernetes cluster that admits every pod and has a large, empty node for each.
 */
final class AdmittedSuccessors {
  private AdmittedSuccessors() {}

  static IoResponse of(SuccessorQuery query) {
    SortedMap<String, PodAdmission> admissions = new TreeMap<>();
    query.successors().keySet().forEach(pod -> admissions.put(pod, new PodAdmission.Admitted()));
    ObservedCluster withNodes =
        TestCluster.stable(Clusters.spec(1))
            .withKubernetesNodes(Set.of("a", "b", "c", "d", "e", "f", "g", "h"), Map.of())
            .observed();
    return new IoResponse.SuccessorsChecked(new SuccessorFacts(admissions, withNodes.unwatched()));
  }
}
