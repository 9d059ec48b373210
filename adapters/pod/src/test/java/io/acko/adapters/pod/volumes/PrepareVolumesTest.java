package io.acko.adapters.pod.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.pod.LinuxVolumes;
import io.acko.adapters.pod.RealPod;
import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.volumes.AwaitStart;
import io.acko.application.pod.volumes.PrepareVolumes;
import io.acko.application.port.pod.DataStorage;
import io.acko.application.port.pod.TextFiles;
import io.acko.application.port.pod.Volumes;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.InitResult;
import io.acko.domain.pod.volumes.PodVolumes;
import io.acko.domain.pod.volumes.VolumeEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Runs {@link PrepareVolumes} and {@link AwaitStart} on the real ports. */
class PrepareVolumesTest extends VolumeCases {
  /** The end of the path whose reads fail. */
  private Optional<String> unreadable = Optional.empty();

  private Change atDirectory = () -> {};

  @Override
  void breakReading(String what) {
    unreadable = Optional.of(what.equals("marker") ? PodVolumes.MARKER : "/raw");
  }

  @Override
  Ended eraseWith(Change change) {
    atDirectory = change;
    return run("prepare");
  }

  @Override
  Ended run(String task) {
    try (RealPod pod = pod()) {
      return ended(pod, start(pod, task).step());
    }
  }

  @Override
  Ended run(String task, Change duringPause) throws IOException {
    try (RealPod pod = pod()) {
      var job = start(pod, task);
      assertThat(job.step()).as("waits").isEmpty();
      duringPause.apply();
      return ended(pod, job.step());
    }
  }

  private static Ended ended(RealPod pod, Optional<InitResult> result) {
    return new Ended(
        result.map(end -> end == InitResult.SUCCEEDED ? 0 : 1).orElse(WAITS), pod.log());
  }

  private RealPod pod() {
    return new RealPod(directory, "demo-0-1", 1)
        .mount("/etc/aerospike", directory.resolve("etc"))
        .mount("/configmap", directory);
  }

  private RealPod.Job<InitResult> start(RealPod pod, String task) {
    PodPorts real = pod.ports();
    PodPorts ports =
        new PodPorts(
            real.pod(),
            withFailingReads(TextFiles.class, real.files()),
            withFailingReads(DataStorage.class, real.storage()),
            real.network(),
            real.clock(),
            real.log());
    PodTask<InitResult> job =
        task.equals("wait")
            ? new AwaitStart(ports)
            : new PrepareVolumes(ports, new MovedVolumes(pod), PodVolumes.of(environment));
    pod.advance(StartupFiles.OPERATOR_TIMEOUT);
    return pod.start(job);
  }

  private <T> T withFailingReads(Class<T> port, T real) {
    return port.cast(
        Proxy.newProxyInstance(
            port.getClassLoader(),
            new Class<?>[] {port},
            (_, method, arguments) ->
                method.getName().equals("read")
                        && unreadable.filter(arguments[0].toString()::endsWith).isPresent()
                    ? Optional.empty()
                    : method.invoke(real, arguments)));
  }

  /** The real volumes, at the places that a {@link RealPod} gives them. */
  private final class MovedVolumes implements Volumes {
    private final Volumes real = new LinuxVolumes();
    private final RealPod pod;

    MovedVolumes(RealPod pod) {
      this.pod = pod;
    }

    private String local(String path) {
      return pod.path(path).toString();
    }

    @Override
    public boolean isDirectory(String path) {
      return real.isDirectory(local(path));
    }

    @Override
    public Optional<List<VolumeEntry>> list(String path) {
      return real.list(local(path)).map(entries -> entries.stream().map(this::inPod).toList());
    }

    private VolumeEntry inPod(VolumeEntry entry) {
      return new VolumeEntry(
          entry.path().substring(directory.toString().length()), entry.isDirectory());
    }

    @Override
    public boolean remove(String path) {
      if (isDirectory(path)) {
        try {
          atDirectory.apply();
        } catch (IOException failure) {
          throw new UncheckedIOException(failure);
        }
      }
      return real.remove(local(path));
    }

    @Override
    public boolean discard(String device) {
      return real.discard(local(device));
    }

    @Override
    public boolean runAll(List<BooleanSupplier> jobs, int threads) {
      return real.runAll(jobs, threads);
    }
  }
}
