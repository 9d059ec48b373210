package io.acko.adapters.pod.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.pod.RealPod;
import io.acko.application.pod.erasure.DiscardSurplus;
import io.acko.application.pod.refill.RunRefill;
import io.acko.application.pod.start.PrepareServer;
import io.acko.application.pod.volumes.PrepareVolumes;
import io.acko.domain.FrozenRelease;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonParser;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.InitResult;
import io.acko.domain.pod.LockResult;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.pod.refill.RefillStorage;
import io.acko.domain.pod.start.StartOrder;
import io.acko.domain.pod.volumes.PodVolumes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that a pod reads each state of a volume as the release did that wrote it. A pod that
 * misreads a marker can erase the only copy of a record.
 *
 * <p>A line of {@code volumes.jsonl} has the pod's identity, its configuration, its {@linkplain
 * VolumeImage volume}, the files on which a running server holds a lock, and what a new pod
 * concludes. That pod is a member of a cluster of three pods with two replicas, and the two other
 * servers have recovered without it.
 */
@Tag("full")
@EnabledOnOs(OS.LINUX)
class VolumeUpgradeTest {
  private static final int MAX_STEPS = 100;
  static final String FILE = "volumes";
  private static final Pattern MINIMUM = Pattern.compile("min-cluster-size (\\d)");

  static final String NO_MEMBER = "no member";
  static final String REQUIRED_MEMBERS = "the required members";
  static final String ALL_MEMBERS = "all members";

  /** What one run of the server's container has done. */
  record ContainerRun(String waitedFor, boolean startedServer) {}

  @BeforeAll
  static void freeze(@TempDir Path directory) throws Exception {
    if (FrozenRelease.toFreeze().isEmpty()) {
      return;
    }
    List<JsonObject> states = new ArrayList<>();
    for (VolumeState state : VolumeState.ALL) {
      JsonObject recorded = state.play(directory);
      states.add(
          recorded.with("conclusions", new VolumeUpgradeTest().conclusions(recorded, directory)));
    }
    FrozenRelease.toFreeze().get().freeze(FILE, states);
  }

  static List<Named<JsonObject>> states() throws IOException {
    List<Named<JsonObject>> states = new ArrayList<>();
    for (FrozenRelease release : FrozenRelease.all()) {
      for (String line : release.has(FILE) ? release.read(FILE) : List.<String>of()) {
        JsonObject state = JsonParser.parse(line).orElseThrow().asMap();
        states.add(Named.of(release.version() + " " + state.text("name").orElseThrow(), state));
      }
    }
    return states;
  }

  @ParameterizedTest
  @MethodSource("states")
  @Timeout(120)
  void podConcludesWhatTheReleaseConcluded(JsonObject state, @TempDir Path directory)
      throws Exception {
    assertThat(state.text("pod")).contains(ScriptedPod.NAME);
    assertThat(state.text("volumeInitId")).contains(ScriptedPod.VOLUME_INIT_ID);

    assertThat(conclusions(state, directory)).isEqualTo(state.map("conclusions"));
  }

  /** Shows that the next release freezes the same situations, as its own agent leaves them. */
  @ParameterizedTest
  @MethodSource("states")
  @Timeout(120)
  void sameEventsLeadToTheSameConclusions(JsonObject frozen, @TempDir Path directory)
      throws Exception {
    VolumeState state =
        VolumeState.ALL.stream()
            .filter(one -> frozen.has("name", one.name()))
            .findAny()
            .orElseThrow();

    assertThat(conclusions(state.play(directory), directory)).isEqualTo(frozen.map("conclusions"));
  }

  private JsonObject conclusions(JsonObject state, Path directory) throws Exception {
    return JsonObject.build()
        .put("withoutOperator", inNewPod(state, directory, this::prepareUnattended))
        .put("start", inNewPod(state, directory, this::start))
        .put("plannedRestart", inNewPod(state, directory, this::restartAsPlanned))
        .put("refill", inNewPod(state, directory, this::refill))
        .build();
  }

  private interface Reader {
    JsonValue conclude(ScriptedPod pod) throws Exception;
  }

  private static JsonValue inNewPod(JsonObject state, Path directory, Reader reader)
      throws Exception {
    Path root = Files.createTempDirectory(directory, "pod");
    String configuration = state.text("configuration").orElseThrow();
    List<Process> holders = new ArrayList<>();
    try (ScriptedPod pod = new ScriptedPod(root, configuration, state.map("volume"))) {
      for (JsonValue name : state.list("locked").items()) {
        // Not LockHolder, because that takes whichever lock this build uses.
        String file = pod.volume().resolve(name.asText().orElseThrow()).toString();
        holders.add(
            new ProcessBuilder("bash", "-c", "exec 3<>\"$0\"; flock 3 && echo && read -r", file)
                .start());
        assertThat(holders.getLast().inputReader().readLine()).isEmpty();
      }
      pod.recoverWithoutPod();
      return reader.conclude(pod);
    } finally {
      holders.forEach(Process::destroyForcibly);
    }
  }

  private JsonValue prepareUnattended(ScriptedPod pod) throws Exception {
    return JsonValue.of(startsWithoutOperator(pod) ? "starts" : "waits");
  }

  private JsonValue restartAsPlanned(ScriptedPod pod) throws Exception {
    pod.offerWitness();
    return start(pod);
  }

  private JsonValue start(ScriptedPod pod) throws Exception {
    boolean hadData = hasData(pod);
    ContainerRun run = runContainer(pod);
    boolean reportsLoss = pod.read("message").startsWith(PodProblem.DATA_MISSING);
    if (reportsLoss) {
      run = runContainer(pod);
    }
    Matcher minimum = MINIMUM.matcher(pod.read("etc/aerospike.conf"));
    assertThat(minimum.find()).isTrue();
    return JsonObject.build()
        .put("reportsLoss", reportsLoss)
        .put("waitsFor", run.waitedFor())
        .put("records", records(hadData, pod))
        .put("minClusterSize", Integer.parseInt(minimum.group(1)))
        .put("startsServer", run.startedServer())
        .build();
  }

  private JsonValue refill(ScriptedPod pod) throws Exception {
    boolean hadData = hasData(pod);
    runRefill(pod);
    return JsonValue.of(records(hadData, pod));
  }

  private boolean startsWithoutOperator(ScriptedPod files) throws IOException {
    files.write("order", "");
    try (RealPod pod = files.agent()) {
      Optional<InitResult> result =
          pod.start(
                  new PrepareVolumes(
                      pod.ports(),
                      new ReadOnlyVolumes(pod),
                      PodVolumes.of(files.volumeVariables())))
              .runFor(StartupFiles.OPERATOR_TIMEOUT.multipliedBy(2));
      assertThat(result).as(pod.log()).isNotEqualTo(Optional.of(InitResult.FAILED));
      return result.isPresent();
    }
  }

  /**
   * At first no member answers on its heartbeat port. Only the wait for all members has a time
   * limit, which tells it from the wait for the required ones.
   */
  private ContainerRun runContainer(ScriptedPod files) throws IOException {
    try (RealPod pod = files.agent()) {
      files.listMembersOnServicePort();
      RealPod.Job<StartOrder> job = pod.start(new PrepareServer(pod.ports(), DiscardSurplus::new));
      step(pod, job);
      pod.advance(StartupFiles.LONGEST_DELAY);
      step(pod, job);
      long attempts = pod.log().lines().filter(line -> line.startsWith("aerospike-init:")).count();

      pod.host("demo-0-0.mesh", "127.0.0.2").host("demo-0-2.mesh", "127.0.0.3");
      Optional<StartOrder> order = Optional.empty();
      for (int done = 0; done < MAX_STEPS && order.isEmpty(); done++) {
        order = step(pod, job);
      }
      assertThat(order).as(pod.log()).isPresent();
      return new ContainerRun(
          List.of(NO_MEMBER, ALL_MEMBERS, REQUIRED_MEMBERS).get((int) attempts),
          carryOut(pod, order.orElseThrow()));
    }
  }

  /** Acts as the first process of the container, and returns whether it starts the server. */
  private static boolean carryOut(RealPod pod, StartOrder order) throws IOException {
    return switch (order) {
      case StartOrder.EndContainer(String report) -> {
        pod.write(PodPaths.TERMINATION_LOG, report);
        yield false;
      }
      case StartOrder.StartServer start ->
          start.filesToLock().stream()
              .map(pod.ports().storage()::lock)
              .noneMatch(LockResult.InUse.class::isInstance);
    };
  }

  private void runRefill(ScriptedPod files) throws IOException {
    RefillStorage storage = files.authorizeRefill();
    try (RealPod pod = files.agent()) {
      InitResult result = pod.run(new RunRefill(pod.ports(), storage));

      assertThat(result).as(pod.log()).isEqualTo(InitResult.SUCCEEDED);
    }
  }

  /** The date stands still, as the servers' uptimes do. */
  private static <R> Optional<R> step(RealPod pod, RealPod.Job<R> job) {
    pod.setWallTime(ScriptedPod.NOW);
    return job.step();
  }

  private static String records(boolean hadData, ScriptedPod pod) throws IOException {
    if (!hadData) {
      return "none";
    }
    return hasData(pod) ? "kept" : "erased";
  }

  private static boolean hasData(ScriptedPod pod) throws IOException {
    for (Path path : pod.dataPaths()) {
      if (VolumeImage.hasData(path)) {
        return true;
      }
    }
    return false;
  }
}
