package io.acko.bootstrap;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.cluster.RequiredPrograms;
import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.backup.job.JobManifest;
import io.acko.domain.backup.job.JobTask;
import io.acko.domain.backup.job.SampleJobs;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.manifest.AgentImage;
import io.acko.domain.manifest.DefaultSecurityContext;
import io.acko.domain.manifest.InitContainerScript;
import io.acko.domain.manifest.PreflightPodManifest;
import io.acko.domain.manifest.ServerProbes;
import io.acko.domain.manifest.SupervisorScript;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.BackupDestination;
import io.acko.domain.spec.BackupJobSettings;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs ShellCheck on every script in the objects that the operator creates. */
@Tag("full")
class RenderedScriptsTest {
  /** Enables every optional container. */
  private static final String SPEC =
      """
      {monitoring: {enabled: true},
       lifecycle: {onPlannedRestart: Refill},
       storage: {volumes: [{name: data, initMethod: deleteFiles,
         source: {persistentVolume: {size: 5Gi}}, aerospike: {path: /data}}]},
       aerospikeConfig: {namespaces: [{name: test, replication-factor: 2,
         storage-engine: {type: device, file: /data/test/test.dat, filesize: 4294967296}}]}}
      """;

  /** A check that does not apply to the lines that contain the text. */
  private record Suppression(String check, String text) {
    boolean covers(String finding) {
      return finding.contains("[" + check + "]") && finding.contains(text);
    }
  }

  /** Not directives in the scripts, where they would change the objects in every cluster. */
  private static final List<Suppression> SUPPRESSIONS =
      List.of(
          // These two are read through ${!name}.

          new Suppression("SC2034", "NODE_IP=${BASH_REMATCH"),
          new Suppression("SC2034", "NODE_ID=$(printf"),

          // The kubelet can rewrite the other form of command substitution.
          new Suppression("SC2006", "flock -n"),
          // The inner shell expands its own arguments.
          new Suppression("SC2016", "timeout 2 bash -c"),
          // grep reads the error message, not file names.
          new Suppression("SC2010", "grep -q 'No such file'"),
          // The Job sets these environment variables.
          new Suppression("SC2153", "<<<\"$NODES\""));

  @TempDir private Path directory;

  /** Maps the text of each script to the name of its container or file. */
  private final Map<String, String> scripts = new LinkedHashMap<>();

  @Test
  void scriptsPassShellCheck() throws IOException, InterruptedException {
    RequiredPrograms.need("the pod and Job scripts ARE NOT CHECKED", "shellcheck");
    objects().forEach(object -> collectScripts("", object));
    // The probes evaluate a script from an environment variable.
    scripts.put("#!/usr/bin/env bash\n" + ServerProbes.SCRIPT, "probe");
    scripts.put(InitContainerScript.TEXT, "init");
    scripts.put("#!/usr/bin/env bash\n" + SupervisorScript.text("/agent"), "supervisor");
    assertThat(scripts.values())
        .as("scripts of pods (5) and Jobs (6)")
        .hasSizeGreaterThanOrEqualTo(11);

    List<String> findings = shellCheck();

    assertThat(findings)
        .filteredOn(finding -> SUPPRESSIONS.stream().noneMatch(known -> known.covers(finding)))
        .isEmpty();
    assertThat(SUPPRESSIONS)
        .as("every suppression is still needed")
        .allMatch(suppression -> findings.stream().anyMatch(suppression::covers));
  }

  private static List<JsonObject> objects() {
    ClusterSpec spec = ClusterSpec.read(Clusters.specDocument(3).overlaidBy(Doc.of(SPEC)));
    ObservedCluster cluster = TestCluster.stable(spec).observed();
    List<JsonObject> objects = new ArrayList<>();
    cluster.objects().values().forEach(object -> objects.add(object.body()));
    Rack rack = spec.racks().getFirst();
    objects.add(
        PreflightPodManifest.of(
                cluster.resource(),
                rack,
                DefaultSecurityContext.of(cluster, rack),
                Map.of(),
                AgentImage.UNKNOWN)
            .fullSize()
            .body());
    for (BackupDestination store : List.of(SampleJobs.S3, SampleJobs.PVC)) {
      for (JobTask task : SampleJobs.tasks()) {
        objects.add(JobManifest.of(SampleJobs.job(store, BackupJobSettings.DEFAULT, task)));
      }
    }
    return objects;
  }

  /** Finds the commands {@code SHELL -c SCRIPT} and the files {@code *.sh}. */
  private void collectScripts(String container, JsonValue value) {
    if (value instanceof JsonArray array) {
      array.items().forEach(item -> collectScripts(container, item));
    } else if (value instanceof JsonObject object) {
      String name = object.text("name").orElse(container);
      List<String> command = new ArrayList<>(object.list("command").texts());
      command.addAll(object.list("args").texts());
      if (command.contains("-c")) {
        String script = command.get(command.indexOf("-c") + 1);
        scripts.putIfAbsent("#!/usr/bin/env " + command.getFirst() + "\n" + script, name);
      }
      for (var entry : object.entries().entrySet()) {
        if (entry.getKey().endsWith(".sh")) {
          scripts.putIfAbsent(entry.getValue().asText().orElseThrow(), entry.getKey());
        }
        collectScripts(name, entry.getValue());
      }
    }
  }

  /** Returns the findings, each followed by its line of the script. */
  private List<String> shellCheck() throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("shellcheck", "--norc", "--format=gcc"));
    for (var script : scripts.entrySet()) {
      Path file = Files.createTempFile(directory, script.getValue() + "-", "");
      command.add(Files.writeString(file, script.getKey()).toString());
    }
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as("%s", output).isIn(0, 1);

    List<String> findings = new ArrayList<>();
    for (String finding : output.lines().toList()) {
      String[] location = finding.split(":", 3);
      List<String> lines = Files.readAllLines(Path.of(location[0]));
      findings.add(finding + "\n" + lines.get(Integer.parseInt(location[1]) - 1));
    }
    return findings;
  }
}
