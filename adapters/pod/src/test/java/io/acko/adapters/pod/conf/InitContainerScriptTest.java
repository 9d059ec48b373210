package io.acko.adapters.pod.conf;

import io.acko.domain.manifest.InitContainerScript;
import io.acko.domain.pod.InitResult;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** Runs the script in a shell. */
class InitContainerScriptTest extends PrepareConfCases {
  @Override
  Ended run(Map<String, String> environment, Optional<Change> duringPause)
      throws IOException, InterruptedException {
    String script =
        InitContainerScript.TEXT
            .replaceAll("/(configmap/|advertised/|etc/|dev/termination-log)", directory + "$0")
            .replace("/proc/sys/kernel/random/", directory + "/")
            .replace("operator_timeout=20", "operator_timeout=0")
            .replace("sleep 2", "echo paused; read -r _ || exit 75")
            .replace("/usr/bin/asd --version", "echo Aerospike Community Edition build $BUILD");
    ProcessBuilder shell = new ProcessBuilder("bash", "-c", script).redirectErrorStream(true);
    shell
        .environment()
        .keySet()
        .removeIf(name -> name.startsWith("POD_") || name.startsWith("NODE_"));
    shell.environment().putAll(environment);
    Process process = shell.start();
    StringBuilder log = new StringBuilder();
    for (String line; (line = process.inputReader().readLine()) != null; ) {
      log.append(line).append('\n');
      if (line.equals("paused")) {
        if (duringPause.isPresent()) {
          duringPause.get().apply();
          process.getOutputStream().write('\n');
        }
        process.getOutputStream().close();
      }
    }
    return new Ended(
        switch (process.waitFor()) {
          case 0 -> Optional.of(InitResult.SUCCEEDED);
          case 75 -> Optional.empty();
          default -> Optional.of(InitResult.FAILED);
        },
        log.toString());
  }
}
