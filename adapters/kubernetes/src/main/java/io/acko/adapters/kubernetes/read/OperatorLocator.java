package io.acko.adapters.kubernetes.read;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.OperatorLocation;
import io.acko.domain.observation.OperatorLocation.Network;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Finds out where the operator runs, so that the network policies can admit it there. */
public final class OperatorLocator {
  /** How the kubelet begins the hosts file of a pod. On the host network, it adds a remark. */
  private static final String ON_POD_NETWORK = "# Kubernetes-managed hosts file.";

  /** A route does not depend on the port. */
  private static final int ANY_PORT = 3000;

  private final String namespace;
  private final Network network;
  private final Function<String, Optional<String>> sourceAddress;

  OperatorLocator(
      String namespace, Network network, Function<String, Optional<String>> sourceAddress) {
    this.namespace = namespace;
    this.network = network;
    this.sourceAddress = sourceAddress;
  }

  /**
   * Returns the locator of this process.
   *
   * @param isInCluster whether the process uses the service account of its pod
   */
  public static OperatorLocator of(String namespace, boolean isInCluster) {
    Network network = isInCluster ? networkOfPod(Path.of("/etc/hosts")) : Network.OUTSIDE;
    return new OperatorLocator(namespace, network, OperatorLocator::sourceAddress);
  }

  /**
   * In doubt, assumes the host network. A policy then admits both the namespace and the address.
   */
  static Network networkOfPod(Path hostsFile) {
    try {
      return Files.readString(hostsFile, ISO_8859_1).startsWith(ON_POD_NETWORK)
          ? Network.POD
          : Network.HOST;
    } catch (IOException _) {
      return Network.HOST;
    }
  }

  /** Adds the operator's location to an observation. */
  public ObservedCluster addTo(ObservedCluster cluster) {
    return cluster.withOperator(
        location(cluster.pods().stream().flatMap(pod -> pod.network().podIp().stream()).toList()));
  }

  OperatorLocation location(List<String> podIps) {
    return network == Network.POD
        ? OperatorLocation.inPod(namespace)
        : new OperatorLocation(
            namespace,
            network,
            podIps.stream().flatMap(ip -> sourceAddress.apply(ip).stream()).toList());
  }

  /**
   * Returns the local address of the route to a pod. With an overlay network, that is the address
   * of a tunnel and not that of the machine. Connecting a UDP socket sends nothing.
   */
  static Optional<String> sourceAddress(String podIp) {
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(Inet4Address.ofLiteral(podIp), ANY_PORT);
      return Optional.of(socket.getLocalAddress())
          .filter(local -> !local.isAnyLocalAddress() && !local.isLoopbackAddress())
          .map(InetAddress::getHostAddress);
    } catch (IOException | UncheckedIOException | IllegalArgumentException _) {
      // Without a route, no policy would help.
      return Optional.empty();
    }
  }
}
