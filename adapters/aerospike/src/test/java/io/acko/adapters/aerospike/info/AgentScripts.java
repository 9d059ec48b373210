package io.acko.adapters.aerospike.info;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.manifest.MigrationAgent;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.spec.ObjectNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs the migration agents and hooks of some pods in bash, with shorter pauses. */
final class AgentScripts implements AutoCloseable {
  private final Path folder;
  private final List<Process> processes = new ArrayList<>();

  AgentScripts(Path folder, List<AerospikeEndpoint> servers) throws IOException {
    this.folder = folder;
    // The script recognizes its own seed by the first label, which addresses do not differ in.
    Files.write(
        folder.resolve("aerospike.conf"),
        servers.stream()
            .map(
                server ->
                    "\tmesh-seed-address-port " + server.pod() + "." + server.host() + " 3002")
            .toList());
  }

  void annotate(String seconds) throws IOException {
    // The kubelet also replaces the file at once.
    Files.move(
        Files.writeString(folder.resolve("next"), seconds),
        folder.resolve("seconds"),
        StandardCopyOption.ATOMIC_MOVE);
  }

  void setInConfigMap(String seconds) throws IOException {
    Files.writeString(folder.resolve(StartupFiles.MIGRATION_HOLD), seconds);
  }

  void startAgent(AerospikeEndpoint server) throws IOException {
    start("agent", server);
  }

  /** Runs the preStop hook, which must succeed without output. */
  void leave(AerospikeEndpoint server) throws IOException, InterruptedException {
    Process hook = start("leave", server);
    assertThat(hook.waitFor(30, TimeUnit.SECONDS)).isTrue();
    assertThat(hook.exitValue()).isZero();
    assertThat(new String(hook.getInputStream().readAllBytes(), UTF_8)).isEmpty();
  }

  private Process start(String task, AerospikeEndpoint server) throws IOException {
    String script =
        MigrationAgent.SCRIPT
            .replace("127.0.0.1", server.host())
            .replace("\"$host\" ", "\"${host#*.}\" ")
            .replace(ObjectNames.MIGRATION_HOLD_DIRECTORY + "/", folder + "/")
            .replace("/configmap/", folder + "/")
            .replace("/etc/aerospike/", folder + "/")
            .replace("sleep 1;", "sleep 0.01;")
            .replace("pause 1;", "pause 0.002;");
    ProcessBuilder shell =
        new ProcessBuilder("bash", "-c", "eval \"$" + MigrationAgent.VARIABLE + "\"", task)
            .redirectErrorStream(true);
    shell.environment().put(MigrationAgent.VARIABLE, script);
    shell.environment().put(MigrationAgent.PORT_VARIABLE, String.valueOf(server.port()));
    shell.environment().put("POD_NAME", server.pod());
    processes.add(shell.start());
    return processes.getLast();
  }

  @Override
  public void close() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
  }
}
