package io.acko.domain.observation;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectKind;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodSelectorTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          POD_DISRUPTION_BUDGET | {}                                                                      | false
          POD_DISRUPTION_BUDGET | {selector: {}}                                                          | true
          POD_DISRUPTION_BUDGET | {selector: {matchLabels: {team: shop}}}                                 | true
          POD_DISRUPTION_BUDGET | {selector: {matchLabels: {team: shop, tier: web}}}                      | false
          POD_DISRUPTION_BUDGET | {selector: {matchExpressions: [{key: team, operator: In, values: [shop]}]}} | true
          POD_DISRUPTION_BUDGET | {selector: {matchExpressions: [{key: team, operator: NotIn, values: [shop]}]}} | false
          POD_DISRUPTION_BUDGET | {selector: {matchExpressions: [{key: tier, operator: NotIn, values: [web]}]}} | true
          POD_DISRUPTION_BUDGET | {selector: {matchExpressions: [{key: tier, operator: Exists}]}}         | false
          POD_DISRUPTION_BUDGET | {selector: {matchExpressions: [{key: tier, operator: DoesNotExist}]}}   | true
          SERVICE               | {selector: {}}                                                          | false
          SERVICE               | {selector: {team: shop}}                                                | true
          SERVICE               | {selector: {team: bank}}                                                | false
          """)
  void selectsPodsAsKubernetesDoes(ObjectKind kind, String spec, boolean selected) {
    JsonObject object = Doc.of("{metadata: {name: other}, spec: " + spec + "}");

    assertThat(
            PodSelector.read(kind, object)
                .filter(one -> one.selects(Map.of("team", "shop")))
                .isPresent())
        .isEqualTo(selected);
  }

  @ParameterizedTest
  @CsvSource({
    "shop-netpol, AerospikeCluster, false",
    "shop-netpol-preflight, AerospikeCluster, false",
    "a-copy, AerospikeCluster, true",
    "shop-netpol, Deployment, true"
  })
  void ownPoliciesOfAClusterDoNotCount(String name, String ownerKind, boolean counts) {
    JsonObject policy =
        Doc.of(
            "{metadata: {name: %s, namespace: data, ownerReferences: [{kind: %s, name: shop}]}}"
                .formatted(name, ownerKind));

    assertThat(PodSelector.read(ObjectKind.NETWORK_POLICY, policy).isPresent()).isEqualTo(counts);
  }
}
