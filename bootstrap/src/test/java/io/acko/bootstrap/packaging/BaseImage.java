package io.acko.bootstrap.packaging;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * Builds a minimal base image from the local JDK and its shared libraries, so that the image tests
 * need no download. Maven runs it before the packaging tests.
 */
final class BaseImage {
  /** The JDK's path in the image. */
  static final String JAVA = "opt/java";

  private static final int PROGRAM = 0755;
  private static final int FOR_ALL_TO_WRITE = 01777;
  private static final Pattern NOT_NEEDED =
      Pattern.compile(
          "lib/(src\\.zip|ct\\.sym|server/.*nocoops.*)|(legal|include|man|jmods|bin)/.*");
  private static final Pattern LIBRARY = Pattern.compile("(/\\S+\\.so\\S*) \\(0x");

  private BaseImage() {}

  public static void main(String[] words) throws IOException, InterruptedException {
    Path image = Path.of(words[0]);
    Files.createDirectories(image.getParent());
    Path layer = Files.createTempFile(image.getParent(), "layer", ".tar");
    try {
      Path home = Path.of(System.getProperty("java.home"));
      try (TarArchiveOutputStream tar = tar(layer)) {
        java(home, tar);
        for (String library : libraries(home)) {
          file(tar, library.substring(1), Path.of(library));
        }
        TarArchiveEntry temporary = new TarArchiveEntry("tmp/");
        temporary.setMode(FOR_ALL_TO_WRITE);
        tar.putArchiveEntry(temporary);
        tar.closeArchiveEntry();
      }
      try (TarArchiveOutputStream tar = tar(image)) {
        text(tar, "manifest.json", "[{'Config':'config.json','Layers':['layer.tar']}]");
        text(tar, "config.json", config(layer));
        file(tar, "layer.tar", layer);
      }
    } finally {
      Files.delete(layer);
    }
  }

  private static void java(Path home, TarArchiveOutputStream tar) throws IOException {
    for (String program : List.of("java", "keytool")) {
      file(tar, JAVA + "/bin/" + program, home.resolve("bin").resolve(program));
    }
    try (Stream<Path> files = Files.walk(home)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        String name = home.relativize(file).toString();
        if (!NOT_NEEDED.matcher(name).matches()) {
          file(tar, JAVA + "/" + name, file);
        }
      }
    }
  }

  /** Returns the shared libraries that the JDK loads, or none if they cannot be listed. */
  private static Set<String> libraries(Path home) throws IOException, InterruptedException {
    Set<String> found = new TreeSet<>();
    if (!System.getProperty("os.name").equals("Linux")) {
      return found;
    }
    Shell shell = new Shell(home);
    for (String program : List.of("bin/java", "lib/server/libjvm.so", "lib/libnio.so")) {
      Matcher named = LIBRARY.matcher(shell.run("ldd", home.resolve(program).toString()).out());
      while (named.find()) {
        if (!named.group(1).startsWith(home.toString())) {
          found.add(named.group(1));
        }
      }
    }
    return found;
  }

  private static String config(Path layer) throws IOException {
    String architecture = System.getProperty("os.arch").equals("aarch64") ? "arm64" : "amd64";
    return """
    {'architecture':'%s','os':'linux','config':{'Env':['PATH=/%s/bin']},
    'rootfs':{'type':'layers','diff_ids':['sha256:%s']}}\
    """
        .formatted(architecture, JAVA, digest(layer));
  }

  /** Returns the file's SHA-256 digest in hexadecimal. */
  static String digest(Path file) throws IOException {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      try (OutputStream sink =
          new java.security.DigestOutputStream(OutputStream.nullOutputStream(), digest)) {
        Files.copy(file, sink);
      }
      return HexFormat.of().formatHex(digest.digest());
    } catch (NoSuchAlgorithmException every) {
      throw new AssertionError("SHA-256 is not available", every);
    }
  }

  private static TarArchiveOutputStream tar(Path file) throws IOException {
    TarArchiveOutputStream tar = new TarArchiveOutputStream(Files.newOutputStream(file));
    tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
    return tar;
  }

  private static void file(TarArchiveOutputStream tar, String name, Path file) throws IOException {
    TarArchiveEntry entry = new TarArchiveEntry(name);
    entry.setSize(Files.size(file));
    entry.setMode(PROGRAM);
    entry.setModTime(0);
    tar.putArchiveEntry(entry);
    Files.copy(file, tar);
    tar.closeArchiveEntry();
  }

  private static void text(TarArchiveOutputStream tar, String name, String json)
      throws IOException {
    byte[] bytes = json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    TarArchiveEntry entry = new TarArchiveEntry(name);
    entry.setSize(bytes.length);
    tar.putArchiveEntry(entry);
    tar.write(bytes);
    tar.closeArchiveEntry();
  }
}
