package io.acko.adapters.testkit.kubelet;

/**
 * Settings of the simulated Kubernetes nodes.
 *
 * @param addressBlock the second byte of all addresses, which separates concurrent simulations
 * @param storageClass the default StorageClass to create
 */
public record KubeletSettings(
    int nodes, int zones, int addressBlock, String storageClass, PodTiming timing, PodHooks hooks) {

  /** Returns eight healthy nodes in three zones: one for each pod of the largest cluster. */
  public static KubeletSettings standard() {
    int block = AddressBlock.ofThisProcess();
    return new KubeletSettings(8, 3, block, "simulated", PodTiming.quick(), PodHooks.none());
  }

  public KubeletSettings withNodes(int number, int inZones) {
    return new KubeletSettings(number, inZones, addressBlock, storageClass, timing, hooks);
  }

  public KubeletSettings withAddressBlock(int block) {
    return new KubeletSettings(nodes, zones, block, storageClass, timing, hooks);
  }

  public KubeletSettings withTiming(PodTiming other) {
    return new KubeletSettings(nodes, zones, addressBlock, storageClass, other, hooks);
  }

  public KubeletSettings withHooks(PodHooks other) {
    return new KubeletSettings(nodes, zones, addressBlock, storageClass, timing, other);
  }
}
