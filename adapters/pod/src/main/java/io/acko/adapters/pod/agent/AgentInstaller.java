package io.acko.adapters.pod.agent;

import io.acko.application.pod.PodTask;
import io.acko.domain.manifest.AgentLauncher;
import io.acko.domain.manifest.AgentRuntime;
import io.acko.domain.manifest.SupervisorScript;
import io.acko.domain.pod.AgentCommand;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Fills the directory of the {@link AgentRuntime} from the running JVM and its class path. */
public final class AgentInstaller {
  /** What the agent needs of a runtime. Its process tests run on these files alone. */
  private static final List<String> RUNTIME_FILES =
      List.of(
          "bin/java",
          "conf/security/java.security",
          "lib/jspawnhelper",
          "lib/jvm.cfg",
          "lib/libextnet.so",
          "lib/libjava.so",
          "lib/libjimage.so",
          "lib/libjli.so",
          "lib/libnet.so",
          "lib/libnio.so",
          "lib/libsyslookup.so",
          "lib/libverify.so",
          "lib/libzip.so",
          "lib/modules",
          "lib/server/libjvm.so");

  /** Without it, the JVM starts slowly. Not every runtime has one. */
  private static final String CLASS_ARCHIVE = "lib/server/classes.jsa";

  /** One class of each library that the agent needs. */
  private static final List<Class<?>> LIBRARIES =
      List.of(AgentMain.class, PodTask.class, AgentCommand.class);

  private AgentInstaller() {}

  /** Returns the exit code. A second run, as after a reboot, replaces the files. */
  public static int run(Path directory, PrintStream log) {
    try {
      install(directory);
      return Agent.SUCCEEDED;
    } catch (IOException | URISyntaxException cause) {
      log.println(Agent.LOG_PREFIX + "cannot copy the agent to " + directory + ": " + cause);
      return Agent.FAILED;
    }
  }

  private static void install(Path directory) throws IOException, URISyntaxException {
    Path home = Path.of(System.getProperty("java.home"));
    Path runtime = directory.resolve("runtime");
    for (String file : RUNTIME_FILES) {
      copy(home.resolve(file), runtime.resolve(file));
    }
    if (Files.exists(home.resolve(CLASS_ARCHIVE))) {
      copy(home.resolve(CLASS_ARCHIVE), runtime.resolve(CLASS_ARCHIVE));
    }
    List<String> classPath = new ArrayList<>();
    for (Class<?> member : LIBRARIES) {
      Path library = directory.resolve("lib/" + classPath.size());
      copy(Path.of(member.getProtectionDomain().getCodeSource().getLocation().toURI()), library);
      classPath.add(library.toString());
    }
    AgentLauncher launcher =
        new AgentLauncher(
            runtime.resolve("bin/java").toString(),
            String.join(":", classPath),
            AgentMain.class.getName());
    Path script = directory.resolve(AgentRuntime.LAUNCHER);
    write(script, launcher.script());
    write(directory.resolve(AgentRuntime.SUPERVISOR), SupervisorScript.text(script.toString()));
  }

  /** Copies a file, or a directory of classes. */
  private static void copy(Path source, Path target) throws IOException {
    List<Path> files;
    try (Stream<Path> tree = Files.walk(source.toRealPath())) {
      files = tree.filter(Files::isRegularFile).toList();
    }
    for (Path file : files) {
      Path copy = target.resolve(source.toRealPath().relativize(file));
      Files.createDirectories(copy.getParent());
      share(Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING));
    }
  }

  private static void write(Path file, String text) throws IOException {
    share(Files.writeString(file, text));
  }

  /** The other containers can have another user. */
  private static void share(Path file) throws IOException {
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }
}
