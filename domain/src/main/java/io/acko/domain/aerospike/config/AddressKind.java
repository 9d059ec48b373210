package io.acko.domain.aerospike.config;

import java.util.regex.Pattern;

/**
 * Classifies an address in {@code aerospike.conf}. All pods of a rack share that file, so
 * validation must know whether an address is the same for every pod or resolves to a different
 * address in each pod.
 */
public enum AddressKind {
  /** All addresses of the pod. */
  ANY,
  /** An address that only the pod itself can reach. */
  LOOPBACK,
  /** An interface or a placeholder, which gives each pod its own address. */
  PER_POD,
  /** An IP address, which is the same for every pod. */
  FIXED_IP,
  /** A host name, or the name of a network interface that does not exist in a pod. */
  FIXED_NAME;

  private static final Pattern LOCAL = Pattern.compile("local|localhost|lo|127(\\.\\d+){3}|::1");
  private static final Pattern IP = Pattern.compile("\\d+(\\.\\d+){3}|(\\p{XDigit}*:){2}.*");
  private static final Pattern PLACEHOLDER = Pattern.compile("\\bMY_[A-Z_]+\\b");

  /** The interface that the container runtime creates, and the interfaces that Multus adds. */
  private static final Pattern POD_INTERFACE = Pattern.compile("eth0|net\\d+");

  /** Any name without a domain, optionally with a VLAN number. */
  private static final Pattern HOST_INTERFACE = Pattern.compile("[^.]+(\\.\\d+)?");

  /** Classifies an address. On the host network, any name without a domain is an interface. */
  public static AddressKind of(String address, boolean hostNetwork) {
    if (address.equals("any") || address.equals("0.0.0.0")) {
      return ANY;
    }
    if (LOCAL.matcher(address).matches()) {
      return LOOPBACK;
    }
    if (IP.matcher(address).matches()) {
      return FIXED_IP;
    }
    return PLACEHOLDER.matcher(address).find()
            || (hostNetwork ? HOST_INTERFACE : POD_INTERFACE).matcher(address).matches()
        ? PER_POD
        : FIXED_NAME;
  }

  /** Returns whether the address is the name of a network interface other than the loopback. */
  public static boolean isInterface(String address, boolean hostNetwork) {
    // PER_POD also includes placeholders such as MY_POD_IP, which are not interfaces.
    return of(address, hostNetwork) == PER_POD && !address.contains("MY_");
  }
}
