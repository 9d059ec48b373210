package io.acko.domain.observation;

import java.util.List;
import java.util.Optional;

/** Selects addresses in dual-stack clusters. Community Edition supports only IPv4. */
public final class Ipv4 {

  private Ipv4() {}

  /**
   * Returns the first address that is not IPv6. If all addresses are IPv6, returns the first
   * address.
   */
  public static Optional<String> preferred(List<String> addresses) {
    return addresses.stream()
        .filter(address -> !address.contains(":"))
        .findFirst()
        .or(() -> addresses.stream().findFirst());
  }
}
