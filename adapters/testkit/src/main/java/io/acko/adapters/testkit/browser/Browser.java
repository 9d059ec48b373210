package io.acko.adapters.testkit.browser;

import io.acko.adapters.testkit.cluster.RequiredPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/** Selenium's driver for a headless Chromium. A module that uses it must depend on Selenium. */
public final class Browser extends ChromeDriver {

  private Browser(ChromeDriverService service, ChromeOptions options) {
    super(service, options);
  }

  /** Starts a browser with an empty profile; {@link #quit} stops it. */
  public static Browser open() {
    RequiredPrograms.need("the browser tests ARE SKIPPED", "chromium", "chromedriver");
    ChromeOptions options = new ChromeOptions();
    options.addArguments(
        "--headless",
        "--disable-gpu",
        "--disable-quic",
        "--disable-background-networking",
        "--disable-component-update");
    if (System.getProperty("user.name").equals("root")) {
      options.addArguments("--no-sandbox");
    }
    options.setCapability(ChromeOptions.LOGGING_PREFS, Map.of(LogType.BROWSER, "ALL"));
    // Without the path of a driver, Selenium would run Selenium Manager, which downloads drivers
    // and sends usage statistics.
    Path driver = RequiredPrograms.find("chromedriver").orElseThrow();
    return new Browser(
        new ChromeDriverService.Builder().usingDriverExecutable(driver.toFile()).build(), options);
  }

  /** Emulates a screen width and a color scheme. */
  public void emulate(int width, boolean dark) {
    executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", 900, "deviceScaleFactor", 1, "mobile", width < 600));
    Map<String, String> scheme =
        Map.of("name", "prefers-color-scheme", "value", dark ? "dark" : "light");
    executeCdpCommand("Emulation.setEmulatedMedia", Map.of("features", List.of(scheme)));
  }

  /** Runs a script in the page and returns its result as text. */
  public String run(String script) {
    return String.valueOf(executeScript(script));
  }

  /**
   * Returns the console errors since the last call, including content security policy violations.
   */
  public List<String> consoleErrors() {
    return manage().logs().get(LogType.BROWSER).getAll().stream()
        .map(LogEntry::getMessage)
        .toList();
  }

  /** Saves a screenshot of the whole page, or only of what fits the screen. */
  public void screenshot(Path file, boolean wholePage) throws IOException {
    Map<String, Object> result =
        executeCdpCommand("Page.captureScreenshot", Map.of("captureBeyondViewport", wholePage));
    String image = (String) Objects.requireNonNull(result.get("data"));
    Files.write(file, Base64.getDecoder().decode(image));
  }
}
