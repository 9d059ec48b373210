package io.acko.adapters.statuspage.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.mapping.ClusterMapping;
import io.acko.domain.Clusters;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterKey;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.io.StringReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

class OverviewPageTest {
  private static final Overview OVERVIEW = SimulatedClusters.inEveryState().overview();
  private static final String PAGE = OverviewPage.render(OVERVIEW);

  @Test
  void isWellFormedAndSelfContained() {
    assertThat(parsed(PAGE).getDocumentElement().getTagName()).isEqualTo("html");
    assertThat(PAGE)
        .doesNotContain("http:", "https:", "src=", "@import", "url(", "<link", "{{", "style=")
        .contains("name=\"viewport\"", "prefers-color-scheme: dark");
  }

  @Test
  void sortsClustersByUrgency() {
    assertThat(elements(PAGE, "article").stream().map(one -> one.getAttribute("id")))
        .containsExactly(
            "shop/prices", "search/racks", "shop/sessions", "search/terms", "shop/carts");
    assertThat(attentionLevels(PAGE))
        .containsExactly(
            "! Degraded",
            "… Updating: rolling restart",
            "… Updating: rolling restart",
            "Ⅱ Paused",
            "✓ Healthy");
  }

  @Test
  void showsCauseAndAgeOfOpenBreaker() {
    assertThat(article("shop/prices").getTextContent())
        .contains("breaker open for 3 min, next trial in ")
        .contains("'xdr' is Enterprise-only", "force-reconcile");
    assertThat(article("shop/carts").getTextContent()).doesNotContain("breaker");
  }

  @Test
  void showsStateRackAndNodeOfEveryPod() {
    for (ObservedCluster cluster : OVERVIEW.clusters()) {
      ClusterKey key = cluster.resource().key();
      List<String> pictures =
          elements(article(key.namespace() + "/" + key.name()), "li").stream()
              .map(Element::getTextContent)
              .toList();

      assertThat(pictures).hasSizeGreaterThanOrEqualTo(cluster.pods().size());
      cluster
          .pods()
          .forEach(
              pod ->
                  assertThat(pictures)
                      .anyMatch(
                          text ->
                              text.contains(PodDisplayState.of(pod, Optional.empty()).text())
                                  && text.contains(pod.nodeName().orElse(""))
                                  && text.contains(pod.name().replace(key.name() + "-", ""))));
    }
    assertThat(article("search/racks").getTextContent()).contains("rack 1", "rack 2");
  }

  @Test
  void showsPendingRestartsAndLastRestartReason() {
    String sessions = article("shop/sessions").getTextContent();

    assertThat(sessions).contains("ready, outdated", "image changed");
    assertThat(sessions).containsPattern("last restart \\d+ s ago, sessions-0-\\d: image");
  }

  @Test
  void showsMigrationProgressPerPod() {
    Map<String, Object> pods =
        Map.of(
            "demo-0-0", Map.of("migratingPartitions", 120),
            "demo-0-1", Map.of("migratingPartitions", 30));
    ObservedCluster cluster = Clusters.bare(stored(Map.of("phase", "ScalingUp", "pods", pods)));

    String page = OverviewPage.render(overview(Clusters.withPods(cluster, 3, 3)));

    assertThat(elements(page, "meter"))
        .extracting(one -> one.getAttribute("value") + " of " + one.getAttribute("max"))
        .containsExactly("120 of 120", "30 of 120");
  }

  @Test
  void showsTheAgeOfTheLastBackup() {
    Map<String, String> backup =
        Map.of(
            "name",
            "nightly-1",
            "startTime",
            Clusters.NOON.minusSeconds(3 * 3600).toString(),
            "completionTime",
            Clusters.NOON.toString(),
            "location",
            "s3://backups");

    String page =
        OverviewPage.render(overview(Clusters.bare(stored(Map.of("lastBackup", backup)))));

    assertThat(page).contains("last backup 3 h ago, nightly-1");
    assertThat(article("shop/carts").getTextContent()).contains("no backup");
  }

  @Test
  void reportsLeadershipAndStaleWatches() {
    assertThat(PAGE).contains("This replica is the leader.").doesNotContain("may be stale");
    assertThat(
            OverviewPage.render(
                new Overview(OVERVIEW.clusters(), false, false, "1.0", OVERVIEW.now())))
        .contains("This replica is not the leader", "may be stale or incomplete");
    assertThat(OverviewPage.render(new Overview(List.of(), true, true, "1.0", OVERVIEW.now())))
        .contains("No AerospikeCluster found");
  }

  @Test
  void escapesUntrustedText() {
    String planted = "</dd><script>alert(1)</script>\u0000{{version}}";

    String page = OverviewPage.render(overview(planted));

    assertThat(elements(page, "script")).hasSize(1);
    assertThat(parsed(page).getDocumentElement().getTextContent())
        .contains("</dd><script>alert(1)</script>\uFFFD{{version}}");
  }

  @Test
  void redactsSecrets() {
    String page = OverviewPage.render(overview("cannot log in with password=hunter2 as admin"));

    assertThat(page).doesNotContain("hunter2");
    assertThat(parsed(page).getDocumentElement().getTextContent())
        .contains("cannot log in with password=");
  }

  /** Returns an overview of one cluster with an untrusted status message. */
  private static Overview overview(String message) {
    Map<String, String> stalled =
        Map.of("type", "Stalled", "status", "True", "reason", "Odd", "message", message);
    return overview(
        Clusters.bare(
            stored(Map.of("phase", "Error", "health", message, "conditions", List.of(stalled)))));
  }

  private static Overview overview(ObservedCluster cluster) {
    return new Overview(List.of(cluster), true, true, "1.0", Clusters.NOON);
  }

  private static ClusterResource stored(Map<String, Object> status) {
    GenericKubernetesResource stored = new GenericKubernetesResource();
    stored.setMetadata(new ObjectMetaBuilder().withNamespace("data").withName("demo").build());
    stored.setAdditionalProperty("spec", Map.of("size", 3));
    stored.setAdditionalProperty("status", status);
    return ClusterMapping.read(stored);
  }

  private static List<String> attentionLevels(String page) {
    return elements(page, "p").stream()
        .filter(one -> one.getAttribute("class").equals("attention"))
        .map(Element::getTextContent)
        .toList();
  }

  private static Element article(String id) {
    return elements(PAGE, "article").stream()
        .filter(one -> one.getAttribute("id").equals(id))
        .findFirst()
        .orElseThrow();
  }

  private static List<Element> elements(String page, String tag) {
    return elements(parsed(page).getDocumentElement(), tag);
  }

  private static List<Element> elements(Element below, String tag) {
    NodeList found = below.getElementsByTagName(tag);
    List<Element> elements = new ArrayList<>();
    for (int i = 0; i < found.getLength(); i++) {
      elements.add((Element) found.item(i));
    }
    return elements;
  }

  private static Document parsed(String page) {
    try {
      return DocumentBuilderFactory.newInstance()
          .newDocumentBuilder()
          .parse(new InputSource(new StringReader(page)));
    } catch (Exception malformed) {
      throw new AssertionError("the page is not well-formed", malformed);
    }
  }

  @Test
  void readyPodWhoseServerIsCutOffIsNotShownAsReady() {
    SimulatedClusters simulated = new SimulatedClusters();
    simulated.create("shop", "carts", "memory-3.yaml");
    simulated.run(Duration.ofMinutes(3));
    assertThat(OverviewPage.render(simulated.overview()))
        .contains("2 complete copies")
        .doesNotContain("cut off");

    simulated.mute("carts-0-1");
    simulated.run(Duration.ofMinutes(1));

    assertThat(OverviewPage.render(simulated.overview()))
        .contains("cut off", "do not stop any pod");
  }
}
