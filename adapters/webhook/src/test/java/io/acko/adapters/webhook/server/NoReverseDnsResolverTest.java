package io.acko.adapters.webhook.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;

class NoReverseDnsResolverTest {

  /** This is the call that the HTTPS server makes. A lookup would return "localhost". */
  @Test
  void clientAddressIsNotLookedUp() throws UnknownHostException {
    assertThat(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}).getHostName())
        .isEqualTo("127.0.0.1");
  }

  @Test
  void hostNamesAreStillResolved() throws UnknownHostException {
    assertThat(InetAddress.getAllByName("localhost")).anyMatch(InetAddress::isLoopbackAddress);
  }
}
