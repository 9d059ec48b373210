package io.acko.adapters.webhook.server;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.util.stream.Stream;

/**
 * Turns off reverse DNS lookups in this process. Host names are resolved as usual.
 *
 * <p>The JDK's HTTPS server looks up the client's name before each TLS handshake and has no option
 * to skip that. With slow DNS, every admission request would time out. The JDK loads this class
 * through {@code META-INF/services}.
 */
public final class NoReverseDnsResolver extends InetAddressResolverProvider {

  @Override
  public InetAddressResolver get(Configuration configuration) {
    return new InetAddressResolver() {
      @Override
      public Stream<InetAddress> lookupByName(String host, LookupPolicy policy)
          throws UnknownHostException {
        return configuration.builtinResolver().lookupByName(host, policy);
      }

      // The JDK then uses the IP address as the host name.
      @Override
      public String lookupByAddress(byte[] address) throws UnknownHostException {
        throw new UnknownHostException("reverse DNS lookups are turned off");
      }
    };
  }

  @Override
  public String name() {
    return "acko-no-reverse-dns";
  }
}
