package io.acko.domain.manifest;

import static io.acko.domain.manifest.ManifestFragments.exec;
import static io.acko.domain.manifest.ManifestFragments.probe;
import static io.acko.domain.manifest.ManifestFragments.strings;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.spec.MonitoringSettings;
import io.acko.domain.spec.ObjectNames;
import java.util.Map;
import java.util.Set;

/**
 * Builds the container that tests the Prometheus exporter in a preflight pod. A preflight pod is a
 * short-lived pod that tests a change before any database pod is restarted.
 *
 * <p>With some wrong settings, the exporter starts normally and crashes only at the first scrape.
 * This container therefore scrapes the exporter as soon as the server listens. The container
 * becomes ready after a response, and exits after an HTTP server error. An HTTP probe is not used,
 * because it could not handle an exporter with a password or TLS, and would report no cause.
 */
final class PreflightScrape {
  private static final String SCRAPED_FILE = PreflightConf.SCRATCH_DIRECTORY + "/scraped";
  private static final String SCRIPT =
      ShellScript.load(PreflightScrape.class, "scrape.sh")
          .render(Map.of("SCRAPED_FILE", SCRAPED_FILE));
  private static final Set<String> LOGIN = Set.of("BASIC_AUTH_USERNAME", "BASIC_AUTH_PASSWORD");

  private PreflightScrape() {}

  /**
   * The container. It has the resources and the security context of the exporter, so that admission
   * accepts it too.
   *
   * @param scratch the mount of the directory that the container may write to
   */
  static JsonObject of(
      ClusterResource owner, JsonObject exporter, int servicePort, JsonObject scratch) {
    MonitoringSettings monitoring = owner.spec().monitoring();
    // If the exporter's settings are unchanged, the script ignores an HTTP server error. An error
    // that the database pods already have must not block an unrelated change.
    boolean isUnchanged =
        owner.appliedSpec().filter(one -> isSameExporter(one.monitoring(), monitoring)).isPresent();
    return ManifestFragments.container(ObjectNames.SCRAPE_CONTAINER, owner.spec().image())
        .put(
            "command",
            strings(
                "bash",
                "-c",
                SCRIPT,
                "scrape",
                String.valueOf(servicePort),
                String.valueOf(monitoring.port()),
                isUnchanged ? "pass" : "fail"))
        .putUnlessEmpty(
            "env",
            exporter
                .objects("env")
                .filter(one -> LOGIN.contains(one.text("name").orElse("")))
                .toList())
        .put("readinessProbe", probe(1, 5, 1).put("exec", exec("test", "-e", SCRAPED_FILE)).build())
        .put("terminationMessagePolicy", "FallbackToLogsOnError")
        .put("volumeMounts", JsonArray.of(scratch))
        .putUnlessEmpty("resources", exporter.map("resources"))
        .putUnlessEmpty("securityContext", exporter.map("securityContext"))
        .build();
  }

  private static boolean isSameExporter(MonitoringSettings before, MonitoringSettings after) {
    return before.isEnabled()
        && before.image().equals(after.image())
        && before.env().equals(after.env())
        && before.metricLabels().equals(after.metricLabels());
  }
}
