package io.acko.adapters.aerospike.info;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.AdminPort;
import io.acko.domain.manifest.ServerProbes;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.PodSettings.Probes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs the probes of one pod in bash, with its address and files replaced by those of a test. */
record ProbeScripts(AerospikeEndpoint server, Path folder) {
  /** The outcome of a successful probe. */
  static final String SUCCESS = "success";

  private static final ObjectNames NAMES = new ObjectNames(new ClusterKey("default", "demo"));

  /** Returns {@link #SUCCESS} or the output of the failed probe. */
  String readiness(List<String> seeds) throws IOException, InterruptedException {
    return readiness(server.host(), seeds);
  }

  /** Runs the readiness probe of a pod with the given DNS name. */
  String readiness(String name, List<String> seeds) throws IOException, InterruptedException {
    Files.writeString(conf(), ServerConfFile.of("A1", "", server.host(), seeds, ""));
    return run(ServerProbes.readiness(NAMES, server.port(), Probes.DEFAULT), name);
  }

  /** Runs a startup probe that has no time to wait for readiness. */
  String startup() throws IOException, InterruptedException {
    JsonObject once = JsonObject.build().put("failureThreshold", 1).build();
    return run(ServerProbes.startup(NAMES, server.port(), new Probes(once, once, once)), "");
  }

  String startupWithoutLimit() throws IOException, InterruptedException {
    return run(ServerProbes.startup(NAMES, server.port(), Probes.DEFAULT), "");
  }

  String liveness() throws IOException, InterruptedException {
    return run(ServerProbes.liveness(server.port(), Probes.DEFAULT), "");
  }

  /** Runs a liveness probe that waits for only a second. */
  String briefLiveness() throws IOException, InterruptedException {
    JsonObject brief = JsonObject.build().put("timeoutSeconds", 2).build();
    return run(ServerProbes.liveness(server.port(), new Probes(brief, brief, brief)), "");
  }

  private Path conf() {
    return folder.resolve("aerospike.conf");
  }

  private String run(JsonObject probe, String name) throws IOException, InterruptedException {
    Map<String, String> arguments =
        Map.of(
            ServerProbes.JOINED_FILE,
            folder.resolve("joined-" + server.pod()).toString(),
            ServerProbes.UNANSWERED_FILE,
            folder.resolve("unanswered").toString(),
            PersistedKey.AWAITING_COPIES.key(),
            folder.resolve("waiting").toString(),
            "/configmap/aerospike.conf",
            conf().toString(),
            NAMES.podAddress(""),
            "");
    List<String> command =
        probe.map("exec").list("command").texts().stream()
            .map(word -> arguments.getOrDefault(word, word))
            .toList();
    ProcessBuilder shell = new ProcessBuilder(command).redirectErrorStream(true);
    shell.environment().put("POD_NAME", name);
    shell
        .environment()
        .put(
            ServerProbes.VARIABLE,
            ServerProbes.SCRIPT
                .replace("127.0.0.1", server.host())
                .replace("/proc/", folder + "/proc/")
                .replace("/readiness-gate/state", folder + "/gate"));
    server
        .adminPort()
        .ifPresent(port -> shell.environment().put(AdminPort.VARIABLE, port.toString()));
    Process process = shell.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
    return process.exitValue() == 0 ? SUCCESS : output.strip();
  }
}
