package io.acko.bootstrap.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import io.acko.adapters.testkit.browser.Browser;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.interactions.Actions;

/** Checks the site that {@code bootstrap/site/build} has built, and that script's own checks. */
@Tag("full")
class SiteTest {
  private static final Path SITE = Path.of("target/site/html").toAbsolutePath();
  private static final String SEARCH_DIALOG =
      "[...document.body.children].find(element => element.shadowRoot)?.shadowRoot";

  private static HttpServer server;
  private static Browser browser;
  private static URI home;

  @TempDir private Path repository;

  private record Build(int exitCode, String output) {}

  @BeforeAll
  static void serve() throws IOException {
    String missing = "the site is not built: run bootstrap/site/build";
    assumeTrue(Files.exists(SITE) || Boolean.getBoolean("control-plane.required"), missing);
    assertThat(SITE).as(missing).exists();
    browser = Browser.open();
    // GitHub Pages also serves the site below a path.
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/acko/", SimpleFileServer.createFileHandler(SITE));
    server.start();
    home = URI.create("http://localhost:" + server.getAddress().getPort() + "/acko/");
  }

  @AfterAll
  static void stop() {
    if (browser != null) {
      browser.quit();
    }
    if (server != null) {
      server.stop(0);
    }
  }

  @Test
  void navigationLeadsFromHomePageToSample() throws Exception {
    open("", 1280);
    awaitTrue("document.images.length == 2 && [...document.images].every(i => i.naturalWidth)");

    follow(".md-tabs", "Guide", "Change a cluster");
    follow(".md-sidebar--primary", "Storage", "Storage");
    follow("article", "file-3.yaml", "file-3.yaml");

    assertThat(browser.run("return document.querySelector('article pre').textContent"))
        .isEqualTo(Files.readString(Path.of("samples/file-3.yaml")));
    assertSelfContained();
  }

  @Test
  void searchFindsPagesAndFields() {
    search("circuit breaker", "guide/circuit-breaker/");
    search("cleanupThreads", "reference/api/aerospikecluster/");
  }

  @Test
  void everyDiagramIsDrawn() throws Exception {
    List<Path> pages;
    try (Stream<Path> files = Files.walk(SITE)) {
      pages = files.filter(file -> file.endsWith("index.html") && diagrams(file) > 0).toList();
    }
    assertThat(pages).isNotEmpty();
    for (Path page : pages) {
      open(SITE.relativize(page).toString(), 1280);

      // The theme replaces the pre element with a div only if Mermaid can draw the diagram.
      awaitTrue(
          "[...document.querySelectorAll('div.mermaid')].filter(d => d.offsetHeight > 50).length == "
              + diagrams(page));
      assertSelfContained();
    }
  }

  @Test
  void wideTablesDoNotWidenThePageOnPhone() {
    open("reference/api/aerospikebackup/", 390);

    awaitTrue("document.documentElement.scrollWidth <= 390");
  }

  @ParameterizedTest
  @CsvSource({
    "'[Page](page.md)', '[link](absent.md)', absent.md",
    "'[Page](page.md)', '[link](../../absent.java)', absent.java",
    "'[Page](page.md)', '[link](#absent)', anchor does not exist",
    "'[Page](page.md)', '[link](../../README.md#absent)', anchor does not exist",
    "'[Overview](../../README.md)', text, page.md is not in the navigation"
  })
  void brokenLinkOrUnlistedPageFailsBuild(String navigation, String text, String error)
      throws Exception {
    Build build = build(navigation, text);

    assertThat(build.output()).contains(error);
    assertThat(build.exitCode()).isNotZero();
  }

  @Test
  void buildAdaptsGitHubMarkdownToRepositoryAndSite() throws Exception {
    Build build =
        build(
            "[Page](page.md)",
            """
            Replace `OWNER/REPO` with the repository.
            `ghcr.io/OWNER/REPO` `ghcr.io/OWNER/charts` `github.com/OWNER/REPO`
            [readme](../../README.md#limits) [script](../site/build)
            - outer
              - inner
            """);

    assertThat(build.exitCode()).as(build.output()).isZero();
    assertThat(repository.resolve("bootstrap/target/site/html/page/index.html"))
        .content()
        .contains("ghcr.io/some/fork", "ghcr.io/some/charts", "github.com/Some/Fork<")
        .contains("../overview/#limits", "github.com/Some/Fork/blob/abc/bootstrap/site/build")
        .containsPattern("<li>outer\\s*<ul>\\s*<li>inner")
        .doesNotContain("OWNER", "Replace");
  }

  /** Builds the site of a repository that has a README and one page. */
  private Build build(String navigation, String text) throws IOException, InterruptedException {
    Path bootstrap = repository.resolve("bootstrap");
    Path docs = Files.createDirectories(bootstrap.resolve("docs"));
    try (Stream<Path> files = Files.walk(Path.of("site"))) {
      for (Path file : files.toList()) {
        Files.copy(file, bootstrap.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
    Files.writeString(repository.resolve("README.md"), "# Overview\n\n## Limits\n");
    Files.writeString(docs.resolve("contents.md"), "# Contents\n\n- " + navigation + "\n");
    Files.writeString(docs.resolve("page.md"), "# Page\n\n" + text + "\n");
    ProcessBuilder script = new ProcessBuilder(bootstrap.resolve("site/build").toString());
    script.environment().put("GITHUB_REPOSITORY", "Some/Fork");
    script.environment().put("GITHUB_SHA", "abc");
    Process process = script.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Build(process.waitFor(), output);
  }

  private static long diagrams(Path page) {
    return DocPages.read(page).split("<pre class=\"mermaid\"", -1).length - 1;
  }

  private static void open(String page, int width) {
    browser.emulate(width, false);
    browser.get(home.resolve(page).toString());
  }

  /** Clicks a visible link, and waits for the page with the given heading. */
  private static void follow(String area, String link, String heading) {
    browser.run(
        """
        [...document.querySelectorAll('%s a')]
          .find(a => a.checkVisibility() && a.textContent.trim() == '%s').click()
        """
            .formatted(area, link));
    awaitTrue(
        "document.readyState == 'complete' && document.querySelector('h1').textContent.startsWith('%s')"
            .formatted(heading));
  }

  private static void search(String query, String result) {
    open("guide/change/", 1280);
    awaitTrue(SEARCH_DIALOG + "?.querySelector('input')");
    browser.run("document.querySelector('.md-search__button').click()");
    awaitTrue(SEARCH_DIALOG + ".activeElement?.tagName == 'INPUT'");

    new Actions(browser).sendKeys(query).perform();

    awaitTrue(SEARCH_DIALOG + ".querySelector('a[href*=\"" + result + "\"]')");
    assertSelfContained();
  }

  /** Asserts that the page has logged no error and has requested nothing from another host. */
  private static void assertSelfContained() {
    String requests =
        browser.run("return performance.getEntriesByType('resource').map(r => r.name).join(' ')");
    assertThat(requests.split(" ")).allSatisfy(url -> assertThat(url).startsWith(home.toString()));
    assertThat(browser.consoleErrors()).isEmpty();
  }

  private static void awaitTrue(String expression) {
    await(expression)
        .atMost(Duration.ofSeconds(60))
        .until(() -> browser.run("return Boolean(" + expression + ")").equals("true"));
  }
}
