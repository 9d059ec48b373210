package io.acko.adapters.testkit.kubelet;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Allocates loopback pod IPs. Addresses are never reused, so that requests to a deleted pod fail.
 */
final class PodIpAllocator {

  private static final int HOSTS = 250;

  private final int block;
  private final AtomicInteger next = new AtomicInteger();

  PodIpAllocator(int block) {
    this.block = block;
  }

  String node(int index) {
    return "127." + block + ".0." + (index + 1);
  }

  String nextPod() {
    int number = next.getAndIncrement();
    return "127." + block + "." + (number / HOSTS % HOSTS + 1) + "." + (number % HOSTS + 1);
  }
}
