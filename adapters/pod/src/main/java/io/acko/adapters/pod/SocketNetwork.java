package io.acko.adapters.pod;

import io.acko.application.port.pod.PodNetwork;
import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.pod.PortState;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.UnknownHostException;
import java.security.Security;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The TCP connections of the container. */
final class SocketNetwork implements PodNetwork {
  static {
    // A name gets a new address with each pod, and has none in between. The JVM would cache both
    // answers. It reads these properties once, so nothing may resolve a name before this class.
    Security.setProperty("networkaddress.cache.ttl", "0");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
  }

  /** Tries the addresses of the name in order. If none accepts, the last one decides the state. */
  @Override
  public Connection connect(HostAndPort address, Duration within) {
    Deadline deadline = Deadline.after(within);
    List<InetAddress> hosts =
        TimedCall.run(() -> resolve(address.host()), within, List.of(), _ -> {});
    Connection connection = new InfoConnection(new Socket(Proxy.NO_PROXY), PortState.UNRESOLVED);
    for (InetAddress host : hosts) {
      connection = connect(host, address.port(), deadline);
      if (connection.state() == PortState.OPEN) {
        break;
      }
    }
    return connection;
  }

  private static List<InetAddress> resolve(String host) {
    try {
      // The JDK takes an empty name for the loopback, where the pod's own server would answer.
      return host.isEmpty() ? List.of() : List.of(InetAddress.getAllByName(host));
    } catch (UnknownHostException _) {
      return List.of();
    }
  }

  private static Connection connect(InetAddress host, int port, Deadline deadline) {
    // A platform can inject the options of a proxy into every JVM.
    Socket socket = new Socket(Proxy.NO_PROXY);
    try {
      socket.connect(new InetSocketAddress(host, port), deadline.millisLeft());
      return new InfoConnection(socket, PortState.OPEN);
    } catch (IOException | IllegalArgumentException failure) {
      // Only a refusal proves that no server runs, and only the text tells it from other errors.
      boolean refused = String.valueOf(failure.getMessage()).startsWith("Connection refused");
      Connection failed =
          new InfoConnection(socket, refused ? PortState.REFUSED : PortState.SILENT);
      failed.close();
      return failed;
    }
  }

  @Override
  public <T> List<T> inParallel(List<Supplier<T>> calls) {
    List<CompletableFuture<T>> started =
        calls.stream()
            .map(call -> CompletableFuture.supplyAsync(call, Thread::startVirtualThread))
            .toList();
    return started.stream().map(CompletableFuture::join).toList();
  }
}
