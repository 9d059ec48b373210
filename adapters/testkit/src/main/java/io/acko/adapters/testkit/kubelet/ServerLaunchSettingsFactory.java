package io.acko.adapters.testkit.kubelet;

import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.simulation.aerospike.conf.ServerConf;
import io.acko.adapters.simulation.aerospike.server.VolumeMounts;
import io.acko.adapters.testkit.aerospike.ServerLaunchSettings;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Derives a server's startup parameters from its pod and configuration. */
final class ServerLaunchSettingsFactory {

  private static final Pattern VERSION = Pattern.compile("[0-9]+\\.[0-9]+\\.[0-9]+\\.[0-9]+");

  private ServerLaunchSettingsFactory() {}

  static Optional<Container> serverContainer(Pod pod) {
    return pod.getSpec().getContainers().stream()
        .filter(container -> ContainerStatusFactory.SERVER.equals(container.getName()))
        .findFirst();
  }

  static ServerLaunchSettings of(
      Pod pod,
      Container container,
      String address,
      ServerConf conf,
      VolumeMounts mounts,
      HostEnvironment host) {
    InetSocketAddress endpoint =
        new InetSocketAddress(
            address,
            (int) conf.network("service").number("port", ServerLaunchSettings.CONVENTIONAL_PORT));
    return new ServerLaunchSettings(
        nodeId(endpoint), build(container.getImage()), endpoint, mesh(pod), conf, mounts, host);
  }

  /**
   * Returns the name of the group of servers with which this pod's server can form a cluster. Pods
   * are in one group if they share the Kubernetes namespace and the instance label. A preflight
   * pod, which tests a change, gets its own group. It is recognized by having no instance label and
   * {@code restartPolicy: Never}.
   */
  private static String mesh(Pod pod) {
    Map<String, String> labels = pod.getMetadata().getLabels();
    String instance = labels == null ? null : labels.get("app.kubernetes.io/instance");
    return pod.getMetadata().getNamespace()
        + "/"
        + (instance == null && "Never".equals(pod.getSpec().getRestartPolicy())
            ? pod.getMetadata().getName()
            : instance);
  }

  /** A real server derives its id from the port and MAC address; this uses the IP address. */
  private static String nodeId(InetSocketAddress endpoint) {
    StringBuilder id = new StringBuilder(Integer.toHexString(endpoint.getPort())).append("0242");
    for (byte part : endpoint.getAddress().getAddress()) {
      id.append(String.format(Locale.ROOT, "%02x", part));
    }
    return id.toString().toUpperCase(Locale.ROOT);
  }

  private static String build(String image) {
    Matcher version = VERSION.matcher(image);
    return version.find() ? version.group() : ServerLaunchSettings.MEASURED_BUILD;
  }
}
