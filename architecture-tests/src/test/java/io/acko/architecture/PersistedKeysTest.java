package io.acko.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.api.PersistedKey.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares {@link PersistedKey} with the Java code, the shell scripts and the reference page. */
class PersistedKeysTest {
  private static final Path PAGE =
      BuildModule.ROOT.resolve("bootstrap/docs/reference/persisted-state.md");
  private static final List<PersistedKey> KEYS = List.of(PersistedKey.values());

  /** The simulation plays Kubernetes and the user, so it spells keys independently. */
  private static final String JAVA =
      Stream.of(BuildModule.values())
          .filter(module -> module != BuildModule.SIMULATION)
          .flatMap(module -> BuildModule.files(module.mainSources(), ".java").stream())
          .filter(file -> !file.endsWith("PersistedKey.java"))
          .map(BuildModule::read)
          .collect(Collectors.joining("\n"));

  private static final String SCRIPTS =
      BuildModule.files(BuildModule.DOMAIN.directory().resolve("src/main/resources"), ".sh")
          .stream()
          .map(BuildModule::read)
          .collect(Collectors.joining("\n"));

  private static final String DEPLOYMENT =
      BuildModule.read(BuildModule.ROOT.resolve("bootstrap/chart/templates/deployment.yaml"));

  private static final String INTRODUCTION =
      """
      <!-- Generated from PersistedKey. To update it, run PersistedKeysTest with -Dpages.write=true. -->

      # Labels, annotations and marker files

      This page lists the state that is kept outside the spec and the status. Set only the keys that are written by you.
      The operator and the pods rely on the others, so do not edit or delete them.

      `acko explain NAME` describes a key in the terminal. A word in capitals stands for a part of the name that varies.
      Keys that Kubernetes or other tools set on their own are not listed.
      """;

  private static final String VOLUME_FORMATS =
      """

      ### Formats on a volume

      The markers on a volume outlive the pod, so every later release reads these formats.
      They are ASCII text. One space separates two fields, and each line ends with a line feed.
      `FILE` stands for the path of a data file.

      | File | Content | Meaning |
      |---|---|---|
      | `.acko-initialized` | `ID POD` | `ID` is the value of `acko.io/volume-init-id`. The marker counts only if both fields are those of the pod. |
      | `FILE.acko-lock` | empty | Only a `flock(2)` lock on the file counts. The file stays when its server ends, and every user may write it. |
      | `FILE.acko-emptied` | empty | It is written before the data file is truncated. An empty data file is then no loss. The marker never permits an erasure. |
      | `FILE.acko-unfilled` | `started` | A server is being filled, or was killed meanwhile. Only one data file of the pod needs this marker. |
      | | empty | The fill is incomplete, but no server was killed during it. |
      | `FILE.acko-witness` | `POD KEY SIZE NAMESPACE=FACTOR`, and then the line `HOST GENERATION UPTIME TIME` for each other member | The cluster was stable with this pod. Only the first data file of a namespace gets this witness. |
      | | `POD KEY` | The pod may have received other records since that cluster, so the operator's witness for that key no longer counts. |
      | | `POD KEY late-deletes` | The pod may have the only copy of a record, so it keeps its records. Each data file of the namespace gets this note. The key is `0` if the note was written while the server was being stopped. |
      | | empty | A write to a full disk has failed. No witness counts, not even the operator's. |
      | `FILE.acko-unwatched` | `unwatched`, followed by zeros up to 512 bytes, or empty | No agent watched the server, so the pod keeps its records. Zeros alone mean that an agent watched. |

      In a witness, `KEY` is the cluster key in upper-case hexadecimal, `SIZE` is the size of the cluster, and `FACTOR` is the replication factor.
      `GENERATION` and `UPTIME` are the member's statistics `cluster_generation` and `uptime`. `TIME` is the moment at which the pod read them, in seconds since 1970.

      A raw device has no marker files. A pod writes three notes into its header of 8 MiB instead. Each note ends with a zero byte, and has no final line feed.

      | Offset in bytes | Content | Meaning |
      |---|---|---|
      | 0 | `acko-erasing END` | An erasure is unfinished. The next pod zeroes the bytes from 4,096 to the decimal offset `END`, and then the first 4,096 bytes. |
      | 8,384,512 | One of the three texts of a witness, followed by zeros up to the next note | The same as in a file. Zeros alone mean that there is no witness. |
      | 8,388,096 | `unwatched`, followed by zeros up to the end of the header | The same as in a file. |
      """;

  private static List<String> find(String regex, String text) {
    return Pattern.compile(regex)
        .matcher(text)
        .results()
        .map(match -> match.group(1))
        .distinct()
        .toList();
  }

  private static boolean isListed(String name) {
    return KEYS.stream().anyMatch(key -> key.matches(name));
  }

  private static List<String> filesOfScripts() {
    return Stream.of(
            "/configmap/([a-z][\\w.-]*)",
            // The pod's copy of the configuration is not a marker.
            "(/etc/aerospike/(?!aerospike\\.conf(?!\\.))[\\w.-]+)",
            "(?:marker|lock_suffix)=(\\S+)",
            "\\$STORE/\\$\\w+/([\\w.-]+)")
        .flatMap(regex -> find(regex, SCRIPTS).stream())
        .toList();
  }

  @Test
  void everyKeyInCodeOrMessagesIsListed() {
    assertThat(
            find(
                "\\b((?:[a-z]+\\.)?acko\\.io/(?!v1alpha1)[a-z][a-z0-9-]*)",
                JAVA + SCRIPTS + DEPLOYMENT))
        .isNotEmpty()
        .allMatch(PersistedKeysTest::isListed);
  }

  @Test
  void everyFileOfTheScriptsIsListed() {
    assertThat(filesOfScripts()).isNotEmpty().allMatch(PersistedKeysTest::isListed);
  }

  @Test
  void everyListedKeyIsUsed() {
    List<String> constants = find("PersistedKey\\s*\\.([A-Z_]+)\\b", JAVA);
    List<String> files = filesOfScripts();

    assertThat(KEYS)
        .allMatch(
            key ->
                constants.contains(key.name())
                    || files.contains(key.key())
                    || (key.writer() == PersistedKey.Writer.CHART
                        && DEPLOYMENT.contains(key.key())));
  }

  @Test
  void javaCodeHasNoLiteralForAKey() {
    // A plain word such as "members" has other meanings, so only names with a dot or slash count.
    assertThat(find("\"([\\w$-]*[./][\\w$./-]*)\"", JAVA))
        .isNotEmpty()
        .noneMatch(PersistedKeysTest::isListed)
        .noneMatch(
            name ->
                name.matches(
                    "\\w+\\.acko\\.io/|(app\\.kubernetes\\.io|/configmap|/etc/aerospike)/.+"));
  }

  @Test
  void classesThatNameFilesTakeTheNamesFromTheList() {
    String sources =
        Stream.of("observation/StartupFiles.java", "backup/store/StoreLayout.java")
            .map(BuildModule.DOMAIN.mainSources().resolve("io/acko/domain")::resolve)
            .map(BuildModule::read)
            .collect(Collectors.joining());

    assertThat(find("String ([A-Z_]+) =\\s+\"", sources))
        .containsOnly("UNLIMITED_HOLD", "SEPARATOR");
  }

  @Test
  void noKeyIsListedTwice() {
    assertThat(KEYS).extracting(PersistedKey::key).doesNotHaveDuplicates();
  }

  @Test
  void pageIsUpToDate() throws IOException {
    String page =
        INTRODUCTION
            + Stream.of(Kind.values())
                .map(PersistedKeysTest::section)
                .collect(Collectors.joining());
    if (Boolean.getBoolean("pages.write")) {
      Files.writeString(PAGE, page);
    }
    assertThat(Files.readString(PAGE))
        .as("%s is out of date; regenerate it with -Dpages.write=true", PAGE)
        .isEqualTo(page);
  }

  private static String section(Kind kind) {
    String title =
        switch (kind) {
          case ANNOTATION -> "Annotations";
          case LABEL -> "Labels";
          case FINALIZER -> "Finalizers";
          case POD_CONDITION -> "Pod conditions";
          case CONFIG_MAP_KEY -> "ConfigMap keys";
          case POD_FILE -> "Marker files in pods";
          case STORE_FILE -> "Marker files in the backup store";
        };
    String rows =
        KEYS.stream()
            .filter(key -> key.kind() == kind)
            .map(PersistedKeysTest::row)
            .collect(Collectors.joining());
    return "\n## "
        + title
        + "\n\n| Name | Where | Written by | Purpose |\n|---|---|---|---|\n"
        + rows
        + (kind == Kind.POD_FILE ? VOLUME_FORMATS : "");
  }

  private static String row(PersistedKey key) {
    return "| `%s` | %s | %s | %s |\n"
        .formatted(key.displayName(), key.location(), key.writer().text(), key.purpose());
  }
}
