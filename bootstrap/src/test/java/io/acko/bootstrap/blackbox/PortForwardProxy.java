package io.acko.bootstrap.blackbox;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.PortForward;
import java.io.DataInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.channels.Channels;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Makes pod IPs reachable where they are not routable, as on kind and K3s.
 *
 * <p>An Aerospike client connects to every address that the nodes advertise, so one forwarded port
 * is not enough. This is a SOCKS5 proxy (RFC 1928) that the JVM uses for the service port. It
 * forwards each connection through the API server to the pod that has the requested IP.
 */
final class PortForwardProxy extends ProxySelector implements AutoCloseable {
  private static final int CONNECT_TIMEOUT_MILLIS = 3_000;
  private static final int IPV4 = 1;
  private static final byte[] NO_AUTHENTICATION = {5, 0};
  private static final byte[] CONNECTED = {5, 0, 0, IPV4, 0, 0, 0, 0, 0, 0};
  private static final byte[] HOST_UNREACHABLE = {5, 4, 0, IPV4, 0, 0, 0, 0, 0, 0};

  private final KubernetesClient client;
  private final ProxySelector previous = ProxySelector.getDefault();
  private final ServerSocket listener;

  PortForwardProxy(KubernetesClient client) {
    this.client = client;
    try {
      listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    Thread.startVirtualThread(this::accept);
    ProxySelector.setDefault(this);
  }

  /** Returns whether this process can connect to the first port of a ready pod. */
  static boolean isRoutable(Pod pod) {
    int port = pod.getSpec().getContainers().getFirst().getPorts().getFirst().getContainerPort();
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(
          new InetSocketAddress(pod.getStatus().getPodIP(), port), CONNECT_TIMEOUT_MILLIS);
      return true;
    } catch (IOException unreachable) {
      return false;
    }
  }

  @Override
  public List<Proxy> select(URI uri) {
    return uri.getScheme().equals("socket") && uri.getPort() == Records.SERVICE_PORT
        ? List.of(new Proxy(Proxy.Type.SOCKS, listener.getLocalSocketAddress()))
        : previous.select(uri);
  }

  @Override
  public void connectFailed(URI uri, SocketAddress address, IOException failure) {
    previous.connectFailed(uri, address, failure);
  }

  private void accept() {
    try {
      while (true) {
        Socket connection = listener.accept();
        Thread.startVirtualThread(() -> serve(connection));
      }
    } catch (IOException closed) {
      // The run is over.
    }
  }

  private void serve(Socket connection) {
    try (connection) {
      connection.setTcpNoDelay(true);
      CompletableFuture<Void> ended = new CompletableFuture<>();
      DataInputStream in = signallingEnd(connection, ended);
      OutputStream out = connection.getOutputStream();
      in.skipNBytes(1); // version
      in.skipNBytes(in.readUnsignedByte()); // authentication methods
      out.write(NO_AUTHENTICATION);
      in.skipNBytes(3); // version, command, reserved
      InetAddress address = InetAddress.getByAddress(in.readNBytes(in.read() == IPV4 ? 4 : 16));
      int port = in.readUnsignedShort();
      Optional<Pod> pod = podWith(address);
      out.write(pod.isPresent() ? CONNECTED : HOST_UNREACHABLE);
      if (pod.isPresent()) {
        try (PortForward _ =
            client
                .pods()
                .resource(pod.get())
                .portForward(port, Channels.newChannel(in), Channels.newChannel(out))) {
          ended.join();
        }
      }
    } catch (IOException | KubernetesClientException failure) {
      // The Aerospike client sees a closed connection, as it would on a routed network.
    }
  }

  /** fabric8 neither reports the end of a forwarded connection nor closes its WebSocket then. */
  private static DataInputStream signallingEnd(Socket connection, CompletableFuture<Void> ended)
      throws IOException {
    return new DataInputStream(
        new FilterInputStream(connection.getInputStream()) {
          @Override
          public int read(byte[] buffer, int offset, int length) throws IOException {
            int count = -1;
            try {
              count = super.read(buffer, offset, length);
              return count;
            } finally {
              if (count < 0) {
                close();
              }
            }
          }

          @Override
          public void close() {
            ended.complete(null);
          }
        });
  }

  private Optional<Pod> podWith(InetAddress address) {
    return client
        .pods()
        .inAnyNamespace()
        .withField("status.podIP", address.getHostAddress())
        .withField("status.phase", "Running")
        .list()
        .getItems()
        .stream()
        .findFirst();
  }

  @Override
  public void close() {
    ProxySelector.setDefault(previous);
    try {
      listener.close();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
