package io.acko.adapters.pod;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.TaskRun;
import io.acko.application.port.pod.PodClock;
import io.acko.domain.pod.PodIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Runs the jobs of an agent on the real ports, below a temporary directory and on the loopback.
 *
 * <ul>
 *   <li>The pod's {@code /x/y} is {@code ROOT/x/y}, unless {@link #mount} says otherwise. A path
 *       that is already below the root stays as it is.
 *   <li>A file whose name ends in {@code .raw} is a device.
 *   <li>Only addresses of the loopback and the names given to {@link #host} resolve. A stand-in for
 *       a server must send the length of each response in its header, as {@code
 *       ScriptedNode.message} does.
 *   <li>The clock stands still, except for the waits of a job and {@link #advance}.
 * </ul>
 */
public final class RealPod implements AutoCloseable {
  /** The wall-clock time at which a pod starts. */
  public static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private static final int MAX_STEPS = 10_000;

  private final Path root;
  private final PodPorts ports;
  private final LoopbackNetwork network = new LoopbackNetwork();
  private final Map<Path, Path> mounts = new ConcurrentHashMap<>();
  private final List<String> log = new CopyOnWriteArrayList<>();
  private volatile Consumer<String> beforeChange = _ -> {};
  private volatile Instant wallTime = START;
  private volatile Duration elapsed = Duration.ZERO;

  /** Creates a pod without an admin port. */
  public RealPod(Path root, String name, int servicePort) {
    this(root, new PodIdentity(name, servicePort, Optional.empty()));
  }

  /** Creates the directories of the ConfigMap, the notes and the termination log. */
  public RealPod(Path root, PodIdentity identity) {
    this.root = root;
    try {
      for (String directory : List.of("configmap", "etc/aerospike", "dev")) {
        Files.createDirectories(root.resolve(directory));
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    Consumer<String> announce = change -> beforeChange.accept(change);
    ports =
        new PodPorts(
            identity,
            new MovedTextFiles(this::path, announce),
            new MovedStorage(this::path, announce),
            network,
            new FakeClock(),
            log::add);
  }

  public PodPorts ports() {
    return ports;
  }

  /** Puts a file or directory of the pod somewhere else. The longest match counts. */
  public RealPod mount(String inPod, Path local) {
    mounts.put(Path.of(inPod), local);
    return this;
  }

  /** Lets a name resolve to an address of the loopback, such as 127.0.0.2. */
  public RealPod host(String name, String address) {
    network.addHost(name, address);
    return this;
  }

  /** Shortens the timeouts of the network, which pass in real time, for a test of a silence. */
  public RealPod limitTimeouts(Duration limit) {
    network.limitTimeouts(limit);
    return this;
  }

  /**
   * Tells the listener of each change of a file or device before it happens, in the form {@code
   * "truncate PATH"}, with the name of the port's method. A listener that throws acts as a kill.
   */
  public RealPod beforeChange(Consumer<String> listener) {
    beforeChange = listener;
    return this;
  }

  /** Returns where a path of the pod is on this machine. */
  public Path path(String inPod) {
    Path path = Path.of(inPod).normalize();
    if (path.startsWith(root)) {
      return path;
    }
    return mounts.entrySet().stream()
        .filter(mount -> path.startsWith(mount.getKey()))
        .max(Comparator.comparingInt(mount -> mount.getKey().getNameCount()))
        .map(mount -> mount.getValue().resolve(mount.getKey().relativize(path)))
        .orElseGet(() -> Path.of(root.toString(), path.toString()));
  }

  /** Writes a file of the pod, and creates its directory. */
  public void write(String inPod, String text) throws IOException {
    Files.createDirectories(Objects.requireNonNull(path(inPod).getParent()));
    Files.writeString(path(inPod), text);
  }

  /** Returns the text of a file of the pod, or nothing if the file is missing. */
  public String read(String inPod) {
    return ports.files().read(inPod).orElse("");
  }

  /** Returns the lines that the jobs have logged, each with its line ending. */
  public String log() {
    return log.stream().map(line -> line + "\n").collect(Collectors.joining());
  }

  /** Lets time pass on both clocks. */
  public synchronized void advance(Duration time) {
    wallTime = wallTime.plus(time);
    elapsed = elapsed.plus(time);
  }

  /** Lets the wall clock jump. */
  public synchronized void setWallTime(Instant time) {
    wallTime = time;
  }

  /** Returns a job that has not done a step yet. */
  public <R> Job<R> start(PodTask<R> task) {
    return new Job<>(task);
  }

  /** Runs a job to its end, and fails if it has none. */
  public <R> R run(PodTask<R> task) {
    return start(task)
        .steps(MAX_STEPS)
        .orElseThrow(() -> new AssertionError("the job does not end:\n" + log()));
  }

  /** Releases the locks, as the end of the agent's process does. The pod stays usable. */
  @Override
  public void close() {
    ports.storage().releaseLocks();
  }

  /** A job that the test moves on. Each method returns the job's result once it has ended. */
  public final class Job<R> {
    private final TaskRun<R> run;
    private Optional<R> result = Optional.empty();

    private Job(PodTask<R> task) {
      run = new TaskRun<>(task);
    }

    /** Runs the job up to its next wait, and lets the time of that wait pass. */
    public Optional<R> step() {
      if (result.isEmpty()) {
        switch (run.step()) {
          case PodTask.Done<R>(R value) -> result = Optional.of(value);
          case PodTask.Wait<R>(Duration time) -> advance(time);
          case PodTask.Idle<R>(Duration time) -> advance(time);
          case PodTask.ContinueWith<R> _ -> throw new AssertionError("TaskRun follows these");
        }
      }
      return result;
    }

    /** Runs at most this many steps. */
    public Optional<R> steps(int count) {
      for (int done = 0; done < count && result.isEmpty(); done++) {
        step();
      }
      return result;
    }

    /** Runs steps until this much time has passed. */
    public Optional<R> runFor(Duration time) {
      Duration end = elapsed.plus(time);
      while (result.isEmpty() && elapsed.compareTo(end) < 0) {
        step();
      }
      return result;
    }
  }

  private final class FakeClock implements PodClock {
    @Override
    public Instant wallTime() {
      return wallTime;
    }

    @Override
    public Duration elapsed() {
      return elapsed;
    }
  }
}
