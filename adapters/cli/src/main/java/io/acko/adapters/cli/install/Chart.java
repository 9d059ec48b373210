package io.acko.adapters.cli.install;

import io.acko.adapters.crd.CustomResourceDefinitions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The operator's Helm chart.
 *
 * <p>It includes the same RBAC, webhook, CRD, alert and dashboard files that {@code acko rbac} and
 * the other commands print, so each has a single source.
 */
public final class Chart {
  private static final String PLACE = "chart/";
  private static final List<String> OWN =
      List.of(
          "Chart.yaml",
          "values.yaml",
          "values.schema.json",
          "templates/_names.tpl",
          "templates/account.yaml",
          "templates/availability.yaml",
          "templates/cluster.yaml",
          "templates/crds.yaml",
          "templates/deployment.yaml",
          "templates/network.yaml",
          "templates/telemetry.yaml",
          "templates/watching.yaml",
          "templates/webhook.yaml");
  private static final List<String> SHARED =
      List.of(
          "role.yaml", "binding.yaml", "binding-in-namespace.yaml", "service.yaml", "webhook.yaml");

  private final Installer installer;

  public Chart(Installer installer) {
    this.installer = installer;
  }

  /** Returns the file contents by path in the chart. */
  public Map<String, String> files() {
    Map<String, String> files = new LinkedHashMap<>();
    OWN.forEach(file -> files.put(file, InstallManifest.text(PLACE + file)));
    SHARED.forEach(file -> files.put("manifest/" + file, InstallManifest.text(file)));
    files.put("manifest/alerts.yaml", installer.alerts("{{name}}", "{{namespace}}"));
    files.put("manifest/dashboard.json", installer.dashboard());
    for (CustomResourceDefinitions definition : CustomResourceDefinitions.all()) {
      files.put("definitions/" + definition.definitionName() + ".yaml", definition.text());
    }
    return files;
  }

  /** Returns the existing files whose contents differ from this version's. */
  public List<String> edited(Path folder) throws IOException {
    List<String> edited = new ArrayList<>();
    for (Map.Entry<String, String> file : files().entrySet()) {
      Path there = folder.resolve(file.getKey());
      if (Files.exists(there)
          && !Arrays.equals(
              Files.readAllBytes(there), file.getValue().getBytes(StandardCharsets.UTF_8))) {
        edited.add(file.getKey());
      }
    }
    return edited;
  }

  /** Writes the chart, overwriting existing files. */
  public void write(Path folder) throws IOException {
    for (Map.Entry<String, String> file : files().entrySet()) {
      Path target = folder.resolve(file.getKey());
      Path parent = target.getParent();
      if (parent != null) {
        Files.createDirectories(parent);
      }
      Files.writeString(target, file.getValue());
    }
  }
}
