package io.acko.adapters.simulation.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.scenario.Scenario;
import io.acko.adapters.simulation.scenario.demo.DemoScenario;
import io.acko.adapters.simulation.scenario.timeline.ClusterSample;
import io.acko.adapters.simulation.scenario.timeline.ClusterTimeline;
import io.acko.adapters.simulation.scenario.timeline.EventLog;
import io.acko.adapters.simulation.scenario.timeline.RunRecording;
import io.acko.adapters.simulation.scenario.timeline.SeedReplay;
import java.io.StringReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

class SimulationReportTest {
  private static final RunRecording RECORDING =
      new SeedReplay(Scenario.durability(2)).recording("a <title> & more");
  private static final String PAGE = SimulationReport.render(RECORDING);

  @Test
  void isWellFormedAndSelfContained() throws Exception {
    for (String text : List.of(PAGE, new DemoStory(new DemoScenario(1).run()).html())) {
      assertThat(parsed(text).getDocumentElement().getTagName()).isEqualTo("html");
      assertThat(text)
          .doesNotContain("http:", "https:", "src=", "@import", "url(", "<link", "{{")
          .contains("name=\"viewport\"", "prefers-color-scheme: dark", "@media print");
    }
  }

  @Test
  void listsAllEntriesInOrder() throws Exception {
    List<String> rows = texts(parsed(PAGE), "p");
    rows.removeIf(row -> !lines(RECORDING.timeline()).contains(row));

    assertThat(rows).isEqualTo(lines(RECORDING.timeline()));
  }

  @Test
  void showsSummaryFigures() throws Exception {
    Document document = parsed(PAGE);

    assertThat(texts(document, "dt"))
        .containsExactlyElementsOf(SimulationSummary.of(RECORDING).figures().keySet());
    assertThat(texts(document, "dd"))
        .containsExactlyElementsOf(SimulationSummary.of(RECORDING).figures().values());
    assertThat(SimulationSummary.of(RECORDING).figures())
        .containsEntry("missing records", "0")
        .containsEntry(
            "acknowledged writes", String.valueOf(RECORDING.chart().last().acknowledged()));
  }

  @Test
  void chartsAllIntervalsOfEveryPod() throws Exception {
    Document document = parsed(PAGE);

    RECORDING
        .chart()
        .pods()
        .forEach(
            podTimeline ->
                assertThat(stays(picture(document, podTimeline.pod())))
                    .as(podTimeline.pod())
                    .isEqualTo(podTimeline.intervals().size()));
    assertThat(picture(document, "breaker")).isNotNull();
    assertThat(picture(document, "phase")).isNotNull();
  }

  @Test
  void nodeIsDownOnlyIfItHasServedBefore() {
    assertThat(showsDownNode(3, 3, 3, 4)).as("a scale-up that is delayed").isFalse();
    assertThat(showsDownNode(3, 3, 2, 4)).as("a failure during the scale-up").isTrue();
  }

  /** The desired size is 3 in the first sample, and 4 in the others. */
  private static boolean showsDownNode(int... available) {
    List<ClusterSample> samples = new ArrayList<>();
    for (int i = 0; i < available.length; i++) {
      samples.add(
          new ClusterSample(Duration.ofSeconds(i), i == 0 ? 3 : 4, available[i], 0, 0, 0, 0, 0, 0));
    }
    ClusterTimeline chart = new ClusterTimeline(List.of(), samples, List.of(), List.of());
    List<TimelineCharts.Area> areas =
        new TimelineCharts(new RunRecording("", 1, RECORDING.timeline(), chart, List.of()))
            .charts().stream()
                .filter(one -> one.label().startsWith("available"))
                .findFirst()
                .orElseThrow()
                .areas();

    assertThat(areas)
        .extracting(TimelineCharts.Area::cssClass)
        .containsExactly("desired", "joined", "serving");
    return !areas.get(1).points().equals(areas.get(2).points());
  }

  @Test
  void barsStayWithinChart() throws Exception {
    NodeList bars = parsed(PAGE).getElementsByTagName("rect");
    assertThat(bars.getLength()).isPositive();
    for (int i = 0; i < bars.getLength(); i++) {
      Element bar = (Element) bars.item(i);
      double left = Double.parseDouble(bar.getAttribute("x"));
      double right = left + Double.parseDouble(bar.getAttribute("width"));
      assertThat(left).isBetween(0.0, 1000.0);
      assertThat(right).isBetween(0.0, 1001.0);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 40, 90, 600, 7_200, 200_000})
  void axisLabelsAreDistinct(long seconds) throws Exception {
    EventLog timeline =
        new EventLog(RECORDING.timeline().entries().subList(0, 1), 1, Duration.ofSeconds(seconds));
    RunRecording recording =
        new RunRecording(
            "short",
            1,
            timeline,
            new ClusterTimeline(List.of(), List.of(), List.of(), List.of()),
            List.of());

    assertThat(texts(parsed(SimulationReport.render(recording)), "time"))
        .hasSizeGreaterThan(4)
        .doesNotHaveDuplicates();
  }

  @Test
  void showsProblemWithTimeAndEscapesMarkup() throws Exception {
    RunRecording broken =
        new RunRecording(
            "broken",
            7,
            RECORDING.timeline(),
            RECORDING.chart(),
            List.of(
                new io.acko.adapters.simulation.scenario.timeline.ObservedProblem(
                    Duration.ofSeconds(61), "3 < 5 records & more")));

    assertThat(texts(parsed(SimulationReport.render(broken)), "p"))
        .contains("Failed.", "0:01:01.0 3 < 5 records & more");
  }

  private static List<String> lines(EventLog timeline) {
    return timeline.entries().stream().map(EventLog.Entry::text).toList();
  }

  private static long stays(Element endState) {
    NodeList bars = endState.getElementsByTagName("rect");
    long stays = 0;
    for (int i = 0; i < bars.getLength(); i++) {
      stays += ((Element) bars.item(i)).getAttribute("class").startsWith("p-") ? 1 : 0;
    }
    return stays;
  }

  private static Element picture(Document document, String name) {
    NodeList pictures = document.getElementsByTagName("svg");
    for (int i = 0; i < pictures.getLength(); i++) {
      Element endState = (Element) pictures.item(i);
      if (endState.getAttribute("aria-label").equals(name)) {
        return endState;
      }
    }
    throw new AssertionError("no picture of " + name);
  }

  private static List<String> texts(Document document, String tag) {
    NodeList found = document.getElementsByTagName(tag);
    List<String> texts = new ArrayList<>();
    for (int i = 0; i < found.getLength(); i++) {
      texts.add(found.item(i).getTextContent());
    }
    return texts;
  }

  private static Document parsed(String page) throws Exception {
    return DocumentBuilderFactory.newInstance()
        .newDocumentBuilder()
        .parse(new InputSource(new StringReader(page)));
  }
}
