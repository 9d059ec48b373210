package io.acko.adapters.statuspage.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.simulation.report.DemoStory;
import io.acko.adapters.simulation.report.SimulationReport;
import io.acko.adapters.simulation.scenario.Scenario;
import io.acko.adapters.simulation.scenario.demo.DemoScenario;
import io.acko.adapters.simulation.scenario.timeline.SeedReplay;
import io.acko.adapters.statuspage.http.PageSource;
import io.acko.adapters.statuspage.http.StatusPageServer;
import io.acko.adapters.testkit.browser.Browser;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Checks the HTML pages in a real browser. {@code -Dpictures=DIRECTORY} saves screenshots. */
@Tag("full")
class BrowserRenderingTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** A script that lists the texts whose contrast is below the WCAG minimum. */
  private static final String LOW_CONTRAST =
      """
      const canvas = document.createElement("canvas").getContext("2d", {willReadFrequently: true});
      const layers = (element) => element ? [...layers(element.parentElement),
        getComputedStyle(element).backgroundColor] : ["white"];
      const paint = (colours) => {
        for (const colour of colours) { canvas.fillStyle = colour; canvas.fillRect(0, 0, 1, 1); }
        return [...canvas.getImageData(0, 0, 1, 1).data].slice(0, 3).map(c => c / 255)
          .map(c => c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4)
          .reduce((sum, c, i) => sum + c * [0.2126, 0.7152, 0.0722][i], 0);
      };
      const faint = [];
      for (const element of document.body.querySelectorAll("h1,h2,h3,h4,p,b,i,a,span,small,li,dt,dd,td,th,summary")) {
        const own = [...element.childNodes].some(n => n.nodeType === 3 && n.data.trim());
        if (!own || !element.checkVisibility() || element.closest("svg")) continue;
        const style = getComputedStyle(element);
        const behind = layers(element);
        const [a, b] = [paint(behind), paint([...behind, style.color])].sort((x, y) => y - x);
        const large = parseFloat(style.fontSize) >= 18.66 || element.getAttribute("aria-hidden");
        if ((a + 0.05) / (b + 0.05) < (large ? 3 : 4.5)) {
          faint.push(element.tagName + "." + element.className + " " + element.textContent.slice(0, 30)
            + " " + ((a + 0.05) / (b + 0.05)).toFixed(2));
        }
      }
      return [...new Set(faint)].slice(0, 12).join("; ");
      """;

  private static Browser browser;
  private static String board;

  @TempDir private Path folder;
  private volatile String shown = board;
  private StatusPageServer endpoint;
  private URI page;

  @BeforeAll
  static void openIt() {
    browser = Browser.open();
    board = OverviewPage.render(SimulatedClusters.inEveryState().overview());
  }

  @AfterAll
  static void closeIt() {
    if (browser != null) {
      browser.quit();
    }
  }

  @BeforeEach
  void serve() throws IOException {
    int port;
    try (ServerSocket free = new ServerSocket(0)) {
      port = free.getLocalPort();
    }
    shown = board;
    endpoint = endpoint(port);
    endpoint.start();
    page = URI.create("http://localhost:" + port + "/");
  }

  @AfterEach
  void end() {
    endpoint.close();
  }

  @Test
  void statusPageIsReadableAtEveryWidthAndColorScheme() throws Exception {
    browser.consoleErrors();
    isReadable("board", page, 320, 1280);

    assertThat(browser.consoleErrors()).isEmpty();
  }

  @Test
  void simulationReportIsReadableOnPhone() throws Exception {
    Map<String, String> reports =
        Map.of(
            "story", new DemoStory(new DemoScenario(1).run()).html(),
            "performance",
                SimulationReport.render(
                    new SeedReplay(Scenario.durability(2)).recording("promise")));
    for (Map.Entry<String, String> report : reports.entrySet()) {
      Path file = folder.resolve(report.getKey() + ".html");
      Files.writeString(file, report.getValue());
      isReadable(report.getKey(), file.toUri(), 390);
    }
  }

  @Test
  @EnabledIfSystemProperty(
      named = "screenshots",
      matches = ".+",
      disabledReason = "run by bootstrap/site/screenshots")
  void takesScreenshotsForDocumentation() throws Exception {
    Path images = Files.createDirectories(Path.of(System.getProperty("screenshots")));
    Path report = folder.resolve("report.html");
    Files.writeString(report, new DemoStory(new DemoScenario(1).run()).html());
    browser.emulate(1100, false);

    screenshot(page, images.resolve("status-page.png"));
    screenshot(report.toUri(), images.resolve("simulation-report.png"));
  }

  private static void screenshot(URI where, Path file) throws Exception {
    browser.get(where.toString());
    browser.run("document.documentElement.style.scrollbarWidth = 'none'");
    browser.screenshot(file, false);
  }

  private static void isReadable(String name, URI where, int... widths) throws Exception {
    for (int width : widths) {
      for (boolean dark : new boolean[] {false, true}) {
        browser.emulate(width, dark);
        browser.get(where.toString());
        browser.run("document.querySelectorAll('details').forEach(one => one.open = true)");
        String look = name + "-" + width + (dark ? "-dark" : "-light");
        keep(look);

        assertThat(browser.run("return document.documentElement.scrollWidth - innerWidth"))
            .as("horizontal overflow of %s", look)
            .matches("0|-\\d+");
        assertThat(browser.run(LOW_CONTRAST)).as("low-contrast texts of %s", look).isEmpty();
      }
    }
  }

  private static void keep(String look) throws IOException {
    String pictures = System.getProperty("pictures", "");
    if (!pictures.isEmpty()) {
      browser.screenshot(Files.createDirectories(Path.of(pictures)).resolve(look + ".png"), true);
    }
  }

  @Test
  void refreshesAutomaticallyAndKeepsDetailsOpen() {
    browser.emulate(1280, false);
    browser.get(page.toString());
    browser.run("document.querySelector('details').open = true");

    shown = board.replace("Degraded", "updated content");

    await()
        .atMost(TIMEOUT)
        .until(() -> browser.run("return document.body.innerText").contains("updated content"));
    assertThat(browser.run("return document.querySelectorAll('details[open]').length"))
        .isEqualTo("1");
  }

  @Test
  void keepsContentAndWarnsWhenOperatorIsDown() {
    browser.emulate(1280, false);
    browser.get(page.toString());
    assertThat(browser.run("return document.body.innerText"))
        .doesNotContain("operator is not responding");

    endpoint.close();

    await()
        .atMost(TIMEOUT)
        .until(
            () ->
                browser
                    .run("return document.body.innerText")
                    .contains("operator is not responding"));
    assertThat(browser.run("return document.querySelectorAll('article').length")).isEqualTo("5");
  }

  private StatusPageServer endpoint(int port) {
    return new StatusPageServer(
        port, new PageSource(() -> shown, OverviewPage.STYLE, OverviewPage.SCRIPT));
  }
}
