package io.acko.bootstrap.packaging;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import tools.jackson.databind.JsonNode;

/**
 * Runs an image as the chart configures it: with the image's user, a read-only root file system and
 * a private {@code /tmp}. Needs root on Linux but no container engine.
 */
final class Container {
  private static final String READ_ONLY =
      "mount -t tmpfs -o mode=1777 tmpfs \"$0/tmp\" && mount -o remount,bind,ro \"$0\" && ";
  private static final String MOUNTS =
      "mount --bind \"$0\" \"$0\" && cd \"$0\" && mount -t proc proc \"$0/proc\""
          + " && mount --rbind /dev \"$0/dev\" && ";
  private static final String ENTER =
      "exec env -i \"$1\" \"$(command -v unshare)\" --root=\"$0\" --wd=/tmp --setgid=\"$2\""
          + " --setuid=\"$2\" \"${@:3}\"";

  private final Path root;
  private final JsonNode config;
  private final Shell shell;

  private Container(Path root, JsonNode config) {
    this.root = root;
    this.config = config;
    this.shell = new Shell(root);
  }

  /** Unpacks the layers and adds the files that a container engine would. */
  static Container of(ImageArchive image, Path root) throws IOException, InterruptedException {
    Shell shell = new Shell(root);
    for (Path layer : image.layers()) {
      Shell.Result unpacked = shell.run("tar", "-xpf", layer.toString());
      if (unpacked.code() != 0) {
        throw new AssertionError(unpacked.out());
      }
    }
    for (String folder : List.of("proc", "dev", "etc")) {
      Files.createDirectories(root.resolve(folder));
    }
    Files.writeString(root.resolve("etc/hosts"), "127.0.0.1 localhost\n");
    return new Container(root, image.config());
  }

  /** Skips the test if containers cannot run here, unless the build requires it. */
  static void assumeAvailable() throws IOException, InterruptedException {
    Shell.Result mounted =
        new Shell(Path.of("."))
            .run("unshare", "--mount", "--setuid=0", "mount", "-t", "tmpfs", "none", "/mnt");
    if (mounted.code() != 0 && !Boolean.getBoolean("control-plane.required")) {
      String why = "running the image requires root on Linux: " + mounted.out();
      System.out.println("SKIPPED: " + why);
      Assumptions.abort(why);
    }
  }

  /** Runs the image's entry point with these arguments. */
  Shell.Result run(String... arguments) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            config.at("/config/Entrypoint").valueStream().map(JsonNode::asString).toList());
    command.addAll(Arrays.asList(arguments));
    String user = config.at("/config/User").asString().split(":")[0];
    String path = config.at("/config/Env/0").asString();
    return shell.run(
        Stream.concat(
                Stream.of(
                    "unshare",
                    "--mount",
                    "bash",
                    "-c",
                    MOUNTS + READ_ONLY + ENTER,
                    root.toString(),
                    path,
                    user),
                command.stream())
            .toArray(String[]::new));
  }
}
