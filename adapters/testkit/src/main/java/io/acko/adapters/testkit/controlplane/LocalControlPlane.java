package io.acko.adapters.testkit.controlplane;

import io.acko.adapters.testkit.cluster.RequiredPrograms;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A control plane that runs its programs as child processes, from the PATH. */
final class LocalControlPlane implements ControlPlane {
  private static final String API_SERVER = "kube-apiserver";

  private final TokenReviewer reviewer = TokenReviewer.start();
  private final ControlPlaneFiles files = ControlPlaneFiles.create(reviewer.address());
  private final int etcdPort = FreePort.next();
  private final int port = FreePort.next();
  private final String address = Flags.apiServerAddress(port);
  private final Path kubeconfig = files.writeKubeconfig("admin", address, files.adminToken());
  private final ApiProbe probe = new ApiProbe(kubeconfig);
  private final Processes processes = new Processes(files.folder());
  private final Thread shutdownHook = new Thread(this::remove, "control plane shutdown");
  private final UnaryOperator<List<String>> apiServerFlags;
  private boolean closed;

  private LocalControlPlane(UnaryOperator<List<String>> apiServerFlags) {
    this.apiServerFlags = apiServerFlags;
  }

  /** Returns the required programs that are not on the PATH. */
  static List<String> missingPrograms() {
    return Stream.of("etcd", API_SERVER, "kube-controller-manager", "kube-scheduler", "kubectl")
        .filter(name -> RequiredPrograms.find(name).isEmpty())
        .toList();
  }

  private static Path program(String name) {
    return RequiredPrograms.find(name).orElseThrow();
  }

  static LocalControlPlane start() {
    return start(UnaryOperator.identity());
  }

  static LocalControlPlane start(UnaryOperator<List<String>> apiServerFlags) {
    LocalControlPlane controlPlane = new LocalControlPlane(apiServerFlags);
    try {
      controlPlane.startAll();
      return controlPlane;
    } catch (RuntimeException failure) {
      // Keep the directory, because its logs explain the failure.
      Runtime.getRuntime().removeShutdownHook(controlPlane.shutdownHook);
      controlPlane.release();
      throw failure;
    }
  }

  private void startAll() {
    Runtime.getRuntime().addShutdownHook(shutdownHook);
    List<String> flags = Flags.etcd(files.folder().resolve("etcd"), etcdPort, FreePort.next());
    processes.start(program("etcd"), flags);
    processes.awaitPort("etcd", etcdPort);
    startApiServer();
    processes.start(program("kube-controller-manager"), Flags.controllers(files, kubeconfig));
    processes.start(program("kube-scheduler"), Flags.scheduler(kubeconfig));
    processes.await(
        "kube-controller-manager",
        "the default namespace",
        () -> probe.isThere("/api/v1/namespaces/default"));
  }

  @Override
  public String description() {
    return "the local control plane at " + address;
  }

  @Override
  public Path kubeconfig() {
    return kubeconfig;
  }

  @Override
  public Path kubeconfigFor(String user, String... groups) {
    return files.writeKubeconfig(user, address, reviewer.issue(user, List.of(groups)));
  }

  @Override
  public Optional<Path> kubectl() {
    return Optional.of(program("kubectl"));
  }

  @Override
  public AuditLog auditLog() {
    return new AuditLog(new AuditFile(files.auditLog()), probe::get);
  }

  @Override
  public synchronized void stopApiServer() {
    processes.stop(API_SERVER);
  }

  @Override
  public synchronized void startApiServer() {
    if (apiServer().isEmpty()) {
      processes.start(
          program(API_SERVER), apiServerFlags.apply(Flags.apiServer(files, port, etcdPort)));
      processes.awaitPort(API_SERVER, port);
      processes.await(API_SERVER, "/readyz", () -> probe.isThere("/readyz"));
    }
  }

  @Override
  public synchronized void pauseApiServer() {
    apiServer().orElseThrow().pause();
  }

  @Override
  public synchronized void resumeApiServer() {
    apiServer().orElseThrow().resume();
  }

  @Override
  public synchronized void restore() {
    apiServer().ifPresent(ChildProcess::resume);
    startApiServer();
  }

  @Override
  public synchronized void close() {
    if (!closed) {
      closed = true;
      remove();
      Runtime.getRuntime().removeShutdownHook(shutdownHook);
    }
  }

  private void remove() {
    release();
    UsedVerbs.note(files.auditLog());
    if (!ControlPlaneSettings.keep()) {
      files.delete();
    }
  }

  private void release() {
    processes.killAll();
    probe.close();
    reviewer.close();
  }

  private Optional<ChildProcess> apiServer() {
    return processes.find(API_SERVER);
  }
}
