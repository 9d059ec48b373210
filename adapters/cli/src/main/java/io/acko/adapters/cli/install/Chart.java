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
 * The Helm chart of the operator, as a folder.
 *
 * <p>Rights, webhook, definitions, alerts and the dashboard are the very files that {@code acko
 * role} and its like print: there is one of each, which the chart fills for its release.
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

  /** Every file by its path in the chart. */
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

  /** Files that are in a folder already and say something else: somebody may have edited them. */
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

  /** Writes all of them below a folder, over whatever is there. */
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
