package io.acko.domain.aerospike.info;

import io.acko.domain.failure.Reading;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A network endpoint.
 *
 * @param host a host name or an IP address; IPv6 without brackets
 */
public record HostAndPort(String host, int port) {
  private static final Pattern FORM =
      Pattern.compile("(?:\\[([0-9A-Fa-f:.%]+)]|([^:,\\[\\]\\s]+)):(\\d{1,5})");
  private static final int MAX_PORT = 65_535;

  /** Formats the endpoint as the server does. */
  public String text() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }

  /** Parses {@code host:port}. */
  private static Reading<HostAndPort> read(String text) {
    Matcher form = FORM.matcher(text);
    if (!form.matches() || Integer.parseInt(form.group(3)) > MAX_PORT) {
      return new Reading.Unknown<>("is not a valid host:port: " + InfoValueParser.abbreviate(text));
    }
    String bare = form.group(2);
    return new Reading.Known<>(
        new HostAndPort(bare == null ? form.group(1) : bare, Integer.parseInt(form.group(3))));
  }

  /** Parses a comma-separated list, which may be empty. */
  static Reading<List<HostAndPort>> readAll(String text) {
    List<HostAndPort> endpoints = new ArrayList<>();
    for (String part : InfoValueParser.split(text, ',')) {
      switch (read(part)) {
        case Reading.Known<HostAndPort>(HostAndPort endpoint) -> endpoints.add(endpoint);
        case Reading.Unknown<HostAndPort>(String why) -> {
          return new Reading.Unknown<>(why);
        }
      }
    }
    return new Reading.Known<>(List.copyOf(endpoints));
  }
}
