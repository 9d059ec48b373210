package io.acko.adapters.testkit.kubelet;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/** Reserves a range 127.N.0.0/16 for this process, so that parallel test JVMs share no pod IP. */
final class AddressBlock {
  private static final int FIRST = 100;
  private static final int LAST = 249;
  private static final int PORT = 3999;

  /** Stays bound until the process ends. */
  private static final ServerSocket RESERVATION = reserve();

  private AddressBlock() {}

  /** Returns N, the second byte of the reserved addresses. */
  static int ofThisProcess() {
    return Byte.toUnsignedInt(RESERVATION.getInetAddress().getAddress()[1]);
  }

  private static ServerSocket reserve() {
    for (int block = FIRST; ; block++) {
      try {
        return new ServerSocket(PORT, 1, InetAddress.ofLiteral("127." + block + ".255.254"));
      } catch (IOException e) {
        if (block == LAST) {
          throw new IllegalStateException("No range of loopback addresses is free", e);
        }
      }
    }
  }
}
