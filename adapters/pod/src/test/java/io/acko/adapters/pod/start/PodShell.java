package io.acko.adapters.pod.start;

import io.acko.adapters.pod.RealPod;
import io.acko.domain.manifest.InitContainerScript;
import io.acko.domain.pod.PodPaths;
import java.io.IOException;
import java.util.List;

/** Runs scripts in bash on the files of a {@link RealPod}. */
record PodShell(RealPod pod) {
  /** The exit code of the init script where it would wait. */
  static final int WOULD_WAIT = 9;

  /** Moves the paths in a script to the pod's directory. */
  String moved(String script) {
    return script.replaceAll(
        "/(configmap/|etc/aerospike|etc/hosts|etc/resolv|migration-hold/|dev/termination-log)",
        pod.path("/") + "$0");
  }

  void installInitScript() throws IOException {
    pod.write(
        PodPaths.inConfigMap("aerospike-init.sh"),
        moved(InitContainerScript.TEXT).replace("sleep 2", "exit " + WOULD_WAIT));
  }

  /** Returns a process whose output includes its errors. The first argument is {@code $0}. */
  ProcessBuilder bash(String script, String... arguments) {
    ProcessBuilder shell = new ProcessBuilder("bash", "-c", script).redirectErrorStream(true);
    shell.command().addAll(List.of(arguments));
    shell.environment().put("POD_NAME", pod.ports().pod().name());
    return shell;
  }
}
