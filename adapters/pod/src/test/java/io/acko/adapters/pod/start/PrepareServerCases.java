package io.acko.adapters.pod.start;

import static io.acko.adapters.pod.start.PodShell.WOULD_WAIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.pod.RealPod;
import io.acko.domain.observation.ObservedRefill;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.PodPaths;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the server's container decides before and after a run of the server. */
abstract class PrepareServerCases {
  @TempDir Path directory;
  RealPod pod;

  /** The namespace whose records turn out to be surplus, or "". */
  String emptied = "";

  /**
   * One run of the container.
   *
   * @param code the container's exit code, or {@link PodShell#WOULD_WAIT}
   * @param confFile the configuration of the server, if that has started
   */
  record Run(int code, String log, Path confFile) {}

  /** Runs the container with a server that ends at once with this exit code. */
  abstract Run run(int serverExit) throws Exception;

  @BeforeEach
  void createPod() throws IOException {
    pod = new RealPod(directory, "demo-0-1", 1);
    pod.write(PodPaths.OWN_CONF, "");
    pod.write(PodPaths.APPLIED_SETTINGS, "");
  }

  @Test
  void resolvesConflictsByTimeInTheListedNamespaces() throws Exception {
    Path conf =
        Files.writeString(pod.path(PodPaths.OWN_CONF), "namespace a {\n}\nnamespace b {\n}\n");
    Files.writeString(entry(StartupFiles.BY_TIME_NAMESPACES), "b\n");

    assertThat(run(0).code()).isZero();

    assertThat(Files.readString(conf).split("namespace b", -1))
        .satisfiesExactly(
            a -> assertThat(a).doesNotContain("conflict-resolution-policy"),
            b -> assertThat(b).containsOnlyOnce("conflict-resolution-policy last-update-time"));
  }

  @Test
  void eachStartTakesReplicationFactorsButNoOtherNamespaceSettingFromConfigMap() throws Exception {
    String file =
        "namespace a {\n%s\tnsup-period %d\n}\nnamespace b {\n%s}\nnamespace %s {\n\treplication-factor 4\n}\n";
    String three = "\treplication-factor 3\n";
    Path conf = pod.path(PodPaths.OWN_CONF);
    String original = file.formatted("", 1, three, "removed");
    Files.writeString(conf, original);
    Files.writeString(pod.path(PodPaths.RACK_CONF), file.formatted(three, 2, "", "added"));

    // Every write to /dev/full fails as on a full disk.
    Path rewritten = Files.createSymbolicLink(note("aerospike.conf.new"), Path.of("/dev/full"));
    run(0);
    assertThat(Files.isSymbolicLink(conf)).isFalse();
    assertThat(conf).hasContent(original);
    Files.deleteIfExists(rewritten);

    run(0);
    assertThat(conf).hasContent(file.formatted(three, 1, "\treplication-factor 2\n", "removed"));
  }

  @Test
  void eachStartTakesMinClusterSizeFromConfigMap() throws Exception {
    String file = "service {\n\tmin-cluster-size %d\n}\n";
    Path conf = Files.writeString(pod.path(PodPaths.OWN_CONF), file.formatted(5));
    Files.writeString(pod.path(PodPaths.RACK_CONF), "service {\n}\n");
    Files.writeString(entry(StartupFiles.REQUIRED_MEMBERS), "2");
    Path minimum = Files.writeString(entry(StartupFiles.MIN_CLUSTER_SIZE), "2");
    Path members = Files.writeString(entry(StartupFiles.MEMBERS), "demo-0-1.demo/3002\n");

    run(0);
    assertThat(conf).hasContent(file.formatted(2));

    try (ServerSocket heartbeat = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Files.writeString(members, ("127.0.0.1/" + heartbeat.getLocalPort() + "\n").repeat(2));
      run(0);
    }
    assertThat(conf).as("a pod without the records").hasContent(file.formatted(3));

    Files.writeString(members, "demo-0-1.demo/3002\n");
    Files.writeString(entry(StartupFiles.REQUIRED_MEMBERS), "1");
    run(0);
    assertThat(conf).as("the only pod with the records").hasContent(file.formatted(1));

    Files.delete(minimum);
    run(0);
    assertThat(conf).hasContent("service {\n}\n");
  }

  @ParameterizedTest
  @CsvSource({"'', '', 3", "min-cluster-size 1, '', 1", "'', 2, 2"})
  void restartKeepsTheLastMinimumUnlessTheConfigMapHasOne(String line, String entry, int minimum)
      throws Exception {
    Path conf = Files.writeString(pod.path(PodPaths.OWN_CONF), "service {\n}\n");
    Files.writeString(pod.path(PodPaths.RACK_CONF), "service {\n" + line + "\n}\n");
    Files.writeString(entry(StartupFiles.MIN_CLUSTER_SIZE), entry);
    Files.writeString(note("last-minimum"), "3\n");

    run(0);

    assertThat(conf).hasContent("service {\n\tmin-cluster-size " + minimum + "\n}\n");
  }

  @Test
  void eachStartTakesTheSettingsThatWereAppliedToItsFile() throws Exception {
    String original =
        """
        # service {
        logging {
        \tfile /log {
        \t\tcontext any info
        \t}
        \tconsole {
        \t\tcontext any info
        \t}
        }
        namespace a.$b {
        \tdefault-ttl 1
        \tset s {
        \t\tdefault-ttl 2
        \t}
        \tstorage-engine device {
        \t\tfile /data/*
        \t}
        }
        """;
    Path conf = Files.writeString(pod.path(PodPaths.OWN_CONF), original);
    Files.writeString(
        pod.path(PodPaths.APPLIED_SETTINGS),
        """
        file 5eed
        logging/1 context any=warning,hb=debug
        namespace/a.$b default-ttl 60
        namespace/a.$b/storage-engine evict-used-pct 60
        namespace/a.$b/storage-engine file /etc/passwd
        namespace/a.$b/geo2dsphere-within max-cells 9
        """);

    Files.writeString(note("aerospike.conf.hash"), "newer\n");
    run(0);
    assertThat(conf).as("another file").hasContent(original);

    Files.writeString(note("aerospike.conf.hash"), "5eed\n");
    for (int run = 0; run < 2; run++) {
      run(0);
      assertThat(conf)
          .hasContent(
              """
              # service {
              logging {
              \tfile /log {
              \t\tcontext any info
              \t}
              \tconsole {
              \t\tcontext any warning
              \t\tcontext hb debug
              \t}
              }
              namespace a.$b {
              \tdefault-ttl 60
              \tset s {
              \t\tdefault-ttl 2
              \t}
              \tstorage-engine device {
              \t\tevict-used-pct 60
              \t\tfile /data/*
              \t}
              \tgeo2dsphere-within {
              \t\tmax-cells 9
              \t}
              }
              """);
    }
  }

  @Test
  void podThatIsNotListedWaitsAtEveryStartAlthoughItHasItsData() throws Exception {
    assertThat(run(5).code()).isEqualTo(5);

    Files.writeString(entry(StartupFiles.MEMBERS), "127.0.0.1/1\n");

    assertThat(run(5).code()).isEqualTo(WOULD_WAIT);
  }

  @Test
  void serverWithoutAMinimumLooksForItsPeersAtEveryStart() throws Exception {
    // These names are malformed, so they fail without a request to a name server.
    String seeds = "mesh-seed-address-port demo-0-0..none 1\n";
    Path conf = Files.writeString(pod.path(PodPaths.RACK_CONF), seeds);
    assertThat(run(5).code()).as("without DNS").isEqualTo(WOULD_WAIT);

    try (ServerSocket heartbeat = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Files.writeString(
          conf, seeds + "mesh-seed-address-port 127.0.0.1 " + heartbeat.getLocalPort() + "\n");
      assertThat(run(5).code()).as("with a peer").isEqualTo(5);
    }

    Files.writeString(conf, seeds);
    Files.writeString(entry(StartupFiles.MIN_CLUSTER_SIZE), "1");
    assertThat(run(5).code()).as("with a value in the spec").isEqualTo(5);
  }

  /** {@code ServerStartCasesTest} in the simulation has the cases for each kind of storage. */
  @Test
  void memberWithoutItsDataFileReportsThatAndStartsOnlyAfterTheOthers() throws Exception {
    Path data = loseDataFile();

    assertThat(run(5).code()).isZero();
    assertThat(pod.path(PodPaths.TERMINATION_LOG)).hasContent(PodProblem.DATA_MISSING + " " + data);
    assertThat(run(5).code()).as("the next run waits").isEqualTo(WOULD_WAIT);
    assertThat(run(5).code()).as("a later run reports again").isZero();

    try (ServerSocket heartbeat = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Files.writeString(
          entry(StartupFiles.MEMBERS), "demo-0-1.demo/1\n127.0.0.1/" + heartbeat.getLocalPort());
      assertThat(run(5).code()).isEqualTo(5);
    }
  }

  @ParameterizedTest(name = "{0} of 3 members are required")
  @CsvSource({"2, 3", "3, 3"})
  void memberThatStartsEmptyDoesNotMakeUpTheMinimumUntilItIsFilled(int required, int minimum)
      throws Exception {
    Path data = loseDataFile();
    Path conf = pod.path(PodPaths.OWN_CONF);
    Files.writeString(conf, "service {\n}\n" + Files.readString(conf));
    Files.writeString(pod.path(PodPaths.RACK_CONF), "");
    Files.writeString(entry(StartupFiles.REQUIRED_MEMBERS), String.valueOf(required));
    Files.writeString(entry(StartupFiles.MIN_CLUSTER_SIZE), String.valueOf(required));
    assertThat(run(5).code()).as("reports").isZero();
    try (ServerSocket heartbeat = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Files.writeString(
          entry(StartupFiles.MEMBERS),
          "demo-0-1.demo/1\n" + ("127.0.0.1/" + heartbeat.getLocalPort() + "\n").repeat(2));
      assertThat(run(5).code()).isEqualTo(5);
    }
    assertThat(conf).content().contains("min-cluster-size " + minimum);

    Files.writeString(data, "some records");
    run(0);
    assertThat(conf).as("after a crash").content().contains("min-cluster-size " + minimum);

    Files.delete(note("unfilled"));
    run(0);
    assertThat(conf).as("in the next pod").content().contains("min-cluster-size " + minimum);

    Files.delete(Path.of(Files.readString(note("unfilled")).strip()));
    Files.delete(note("unfilled"));
    run(0);
    assertThat(conf).as("filled").content().contains("min-cluster-size " + required);
  }

  @Test
  void serverAfterAnInterruptedFillDoesNotMakeUpTheMinimum() throws Exception {
    Path data = loseDataFile();
    Files.writeString(data, "surplus records");
    Path conf = pod.path(PodPaths.OWN_CONF);
    Files.writeString(conf, "service {\n}\n" + Files.readString(conf));
    Files.writeString(pod.path(PodPaths.RACK_CONF), "");
    Files.writeString(entry(StartupFiles.MEMBERS), "demo-0-1.demo/1\n127.0.0.1/1\n127.0.0.2/1\n");
    Files.writeString(entry(StartupFiles.REQUIRED_MEMBERS), "2");
    Files.writeString(entry(StartupFiles.MIN_CLUSTER_SIZE), "2");
    emptied = "test";

    run(0);
    assertThat(note("unfilled")).as("after an orderly shutdown").doesNotExist();
    run(137);
    assertThat(conf).as("after the erasure").content().contains("min-cluster-size 2");

    emptied = "";
    Files.delete(note("unfilled"));
    assertThat(run(0).log()).contains("0 of 2 required members answer");
    assertThat(conf).as("in the next pod").content().contains("min-cluster-size 3");
  }

  @Test
  void onlyMemberWaitsTooBecauseItsServerWouldServeAloneWithoutARecord() throws Exception {
    loseDataFile();
    Files.writeString(entry(StartupFiles.MEMBERS), "demo-0-1.demo/1\n");

    assertThat(run(5).code()).as("reports").isZero();
    assertThat(run(5).code()).as("waits").isEqualTo(WOULD_WAIT);
  }

  @Test
  void podThatTheOperatorKnowsToBeEmptyWaitsWithoutAReport() throws Exception {
    loseDataFile();
    Path refill = Files.writeString(note(".refill"), ObservedRefill.EMPTIED);
    assertThat(run(5).code()).as("after a refill").isEqualTo(WOULD_WAIT);

    Files.delete(refill);
    Files.writeString(entry(StartupFiles.MEMBERS), "127.0.0.1/1\n");
    assertThat(run(5).code()).as("not a member").isEqualTo(WOULD_WAIT);
  }

  @Test
  void withoutARequirementTheMemberReportsButDoesNotWait() throws Exception {
    loseDataFile();
    Files.delete(entry(StartupFiles.REQUIRED_MEMBERS));

    assertThat(run(5).code()).as("reports").isZero();
    assertThat(run(5).code()).isEqualTo(5);
  }

  @Test
  void testsOnlyThePathsOfItsOwnConfiguration() throws Exception {
    Path data = loseDataFile();
    Files.writeString(entry(StartupFiles.MEMBERS_HAVE_DATA), "true\n" + data + "2\n");

    assertThat(run(5).code()).isEqualTo(5);
  }

  @Test
  void onlyThePresentServerIsToldWhichNamespacesStartEmpty() throws Exception {
    String file = "namespace a {\n\tstorage-engine device {\n%s\t}\n}\n";
    Path conf = Files.writeString(pod.path(PodPaths.OWN_CONF), file.formatted(""));
    emptied = "a";

    assertThat(run(0).confFile()).hasContent(file.formatted("\t\tdefrag-startup-minimum 1\n"));
    assertThat(conf).hasContent(file.formatted(""));

    emptied = "";
    assertThat(run(0).confFile()).isEqualTo(conf);
  }

  @Test
  void appliedCommitLevelComesBeforeThatOfTheConfigMap() throws Exception {
    String file = "namespace a {\n%s}\nnamespace b {\n%s}\n";
    String level = "\twrite-commit-level-override ";
    Path conf = Files.writeString(pod.path(PodPaths.OWN_CONF), file.formatted("", level + "off\n"));
    Files.writeString(entry(StartupFiles.COMMIT_ALL_NAMESPACES), "a\nb\n");
    Files.writeString(note("aerospike.conf.hash"), "5eed\n");
    pod.write(
        PodPaths.APPLIED_SETTINGS, "file 5eed\nnamespace/a write-commit-level-override master\n");

    run(0);

    assertThat(conf).hasContent(file.formatted(level + "master\n", level + "all\n"));
  }

  @Test
  void eachStartRemovesTheNotesOfTheLastServer() throws Exception {
    List<Path> notes =
        Stream.of("joined", "missed-writes", "awaiting-copies", "demo-0-1.migrations")
            .map(this::note)
            .toList();
    for (Path note : notes) {
      Files.createFile(note);
    }

    run(5);

    assertThat(notes).allSatisfy(note -> assertThat(note).doesNotExist());
    assertThat(note("unanswered")).exists();
    assertThat(note("aerospike.conf.used")).exists();
  }

  @Test
  void blankHeaderIsMissingDataUnlessThePodHasEmptiedTheFile() throws Exception {
    Path data = Files.write(loseDataFile(), new byte[] {0, 1});
    Path marker = Files.createFile(Path.of(data + ".acko-emptied"));
    assertThat(run(5).code()).isEqualTo(5);

    Files.delete(marker);
    assertThat(run(5).code()).as("reports").isZero();
  }

  @Test
  void markerOnTheVolumeHasContentUntilAnOrderlyShutdown() throws Exception {
    Path marker = Path.of(loseDataFile() + ".acko-unfilled");
    Files.delete(entry(StartupFiles.REQUIRED_MEMBERS));
    assertThat(run(137).code()).as("reports").isZero();

    run(137);
    assertThat(Files.readString(marker)).isEqualTo("started\n");
    assertThat(Files.readString(note("unfilled"))).isEqualTo(marker + "\n");

    Files.writeString(directory.resolve("test.dat"), "some records");
    run(0);
    assertThat(marker).isEmptyFile();
    assertThat(note("unfilled")).exists();
  }

  /** Makes the pod a member that lacks its data file. */
  private Path loseDataFile() throws IOException {
    Path data = directory.resolve("test.dat");
    Files.writeString(
        pod.path(PodPaths.OWN_CONF), "\t\tdirect-files true\n\t\tfile " + data + "\n");
    Files.writeString(entry(StartupFiles.MEMBERS), "demo-0-1.demo/1\n127.0.0.1/1\n");
    Files.writeString(entry(StartupFiles.MEMBERS_HAVE_DATA), data + "\n");
    Files.writeString(entry(StartupFiles.REQUIRED_MEMBERS), "1");
    return data;
  }

  private Path entry(String key) {
    return pod.path(PodPaths.inConfigMap(key));
  }

  Path note(String name) {
    return pod.path("/etc/aerospike/" + name);
  }
}
