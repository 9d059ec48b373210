package io.acko.adapters.simulation.aerospike.conf;

import java.math.BigInteger;
import java.util.List;

/** The startup checks of server 8.1.2 for namespaces and their storage. */
final class NamespaceChecks {
  private static final BigInteger LIMIT = BigInteger.valueOf(640).shiftLeft(30);
  private static final long DEVICE_LIMIT = 2L << 40;
  private static final long DEFAULT_REPLICATION = 2;

  private final ConfBlock namespace;
  private final HostEnvironment host;

  NamespaceChecks(ConfBlock namespace, HostEnvironment host) {
    this.namespace = namespace;
    this.host = host;
  }

  void all() throws ConfRejectedException {
    require(namespace.has("storage-engine"), "must configure 'storage-engine'");
    ConfBlock engine = namespace.block("storage-engine");
    if (engine.name().equals("memory")) {
      memory(engine);
    } else {
      require(ServerConf.hasBacking(engine), "has no devices or files");
    }
    require(
        engine.values("file").isEmpty() || engine.value("filesize").isPresent(),
        "must configure 'filesize' if using storage files");
    boolean expires =
        namespace
                .value("default-ttl")
                .flatMap(ConfNumbers::duration)
                .orElse(BigInteger.ZERO)
                .signum()
            > 0;
    boolean supervised =
        namespace
                .value("nsup-period")
                .flatMap(ConfNumbers::duration)
                .orElse(BigInteger.ZERO)
                .signum()
            > 0;
    require(
        !expires || supervised || namespace.isTrue("allow-ttl-without-nsup"),
        "must configure non-zero 'nsup-period' or 'allow-ttl-without-nsup' true if 'default-ttl' is"
            + " non-zero");
  }

  private void memory(ConfBlock engine) throws ConfRejectedException {
    boolean backed = ServerConf.hasBacking(engine);
    boolean sized = engine.value("data-size").isPresent();
    require(backed || sized, "must configure 'data-size' if not using storage backing");
    require(!backed || !sized, "can't configure 'data-size' if using storage backing");
    require(
        backed || engine.value("flush-size").isEmpty(),
        "can't configure 'flush-size' if not using storage backing");
  }

  /**
   * Checks the storage limit of Community Edition. The storage of each namespace is divided by
   * twice its replication factor, and the sum must not exceed 640 GiB. With a replication factor of
   * 2, for example, this allows 2,560 GiB of storage.
   */
  static void limit(List<ConfBlock> namespaces, HostEnvironment host) throws ConfRejectedException {
    BigInteger sum = BigInteger.ZERO;
    for (ConfBlock namespace : namespaces) {
      ConfBlock engine = namespace.block("storage-engine");
      BigInteger files =
          size(engine, "filesize").multiply(BigInteger.valueOf(engine.values("file").size()));
      long devices =
          engine.values("device").stream()
              .mapToLong(line -> Math.min(host.deviceBytes(line.split(" ", -1)[0]), DEVICE_LIMIT))
              .sum();
      BigInteger whole = size(engine, "data-size").add(files).add(BigInteger.valueOf(devices));
      long factor = namespace.number("replication-factor", DEFAULT_REPLICATION);
      sum = sum.add(whole.divide(BigInteger.valueOf(2 * factor)));
    }
    if (sum.compareTo(LIMIT) > 0) {
      throw new ConfRejectedException(StartupError.of("Community Edition limit exceeded"));
    }
  }

  private static BigInteger size(ConfBlock engine, String entry) {
    return engine.value(entry).flatMap(ConfNumbers::size).orElse(BigInteger.ZERO);
  }

  /**
   * Checks that the storage can be opened. The server aborts if a device is missing or is a regular
   * file, or if the directory of a data file is missing.
   */
  static void openStorage(List<ConfBlock> namespaces, HostEnvironment host)
      throws ConfRejectedException {
    for (ConfBlock namespace : namespaces) {
      new NamespaceChecks(namespace, host).openStorage();
    }
  }

  private void openStorage() throws ConfRejectedException {
    ConfBlock engine = namespace.block("storage-engine");
    for (String device : engine.values("device")) {
      String path = device.split(" ")[0];
      if (host.isRegularFile(path)) {
        throw new ConfRejectedException(
            StartupError.aborting("usable device size 0 must be greater than header size 8388608"));
      }
      if (!host.hasBlockDevice(path)) {
        throw aborting("{" + namespace.name() + "} unable to open device " + path);
      }
    }
    for (String file : engine.values("file")) {
      String path = file.split(" ")[0];
      int slash = path.lastIndexOf('/');
      if (slash > 0 && !host.hasDirectory(path.substring(0, slash))) {
        throw aborting("unable to open file " + path);
      }
    }
  }

  private static ConfRejectedException aborting(String text) {
    return new ConfRejectedException(StartupError.aborting(text + ": No such file or directory"));
  }

  private void require(boolean holds, String otherwise) throws ConfRejectedException {
    if (!holds) {
      throw new ConfRejectedException(StartupError.of("{" + namespace.name() + "} " + otherwise));
    }
  }
}
