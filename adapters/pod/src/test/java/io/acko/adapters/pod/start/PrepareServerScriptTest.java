package io.acko.adapters.pod.start;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.acko.domain.manifest.StartScripts;
import io.acko.domain.manifest.SurplusScript;
import io.acko.domain.pod.PodPaths;
import java.nio.file.Path;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Runs the start script in bash, with a shell command in place of the server. */
@EnabledOnOs(OS.LINUX)
@Timeout(60)
class PrepareServerScriptTest extends PrepareServerCases {
  @Override
  Run run(int serverExit) throws Exception {
    PodShell shell = new PodShell(pod);
    shell.installInitScript();
    // The script may add the arguments --config-file PATH.
    String server = "printf %%s \"$1\" > %s; exit %d".formatted(note("argument"), serverExit);
    ProcessBuilder container =
        shell.bash(shell.moved(StartScripts.SERVER), "start", "bash", "-c", server);
    String decide =
        "[ $0 != decide ] || echo %s > %s".formatted(emptied, note("emptied-namespaces"));
    container.environment().put(SurplusScript.VARIABLE, emptied.isEmpty() ? "" : decide);
    Process process = container.start();
    String log = new String(process.getInputStream().readAllBytes(), UTF_8);
    int code = process.waitFor();
    String argument = pod.read(note("argument").toString());
    Path conf = pod.path(argument.isEmpty() ? PodPaths.OWN_CONF : argument);
    return new Run(code, log, conf);
  }
}
