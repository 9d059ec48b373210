package io.acko.adapters.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.pod.PodNetwork;
import io.acko.domain.aerospike.info.HostAndPort;
import io.acko.domain.pod.InfoReply;
import io.acko.domain.pod.PortState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The real network with a table in place of DNS. Nothing leaves the loopback. */
final class LoopbackNetwork implements PodNetwork {
  private static final String LOOPBACK = "127\\.0\\.0\\.[0-9]{1,2}";

  private final PodNetwork real = new SocketNetwork();
  private final Map<String, String> hosts = new ConcurrentHashMap<>();
  private volatile Duration limit = Duration.ofDays(1);

  void addHost(String name, String address) {
    assertThat(address).matches(LOOPBACK);
    hosts.put(name, address);
  }

  void limitTimeouts(Duration limit) {
    this.limit = limit;
  }

  private Duration limited(Duration time) {
    return time.compareTo(limit) < 0 ? time : limit;
  }

  @Override
  public Connection connect(HostAndPort address, Duration within) {
    String host = hosts.getOrDefault(address.host(), address.host());
    // An empty name is unresolved without a question to DNS.
    HostAndPort local = new HostAndPort(host.matches(LOOPBACK) ? host : "", address.port());
    Connection connection = real.connect(local, limited(within));
    return new Connection() {
      @Override
      public PortState state() {
        return connection.state();
      }

      @Override
      public InfoReply ask(String command, Duration time) {
        return connection.ask(command, limited(time));
      }

      @Override
      public void close() {
        connection.close();
      }
    };
  }

  @Override
  public <T> List<T> inParallel(List<Supplier<T>> calls) {
    return real.inParallel(calls);
  }
}
