package io.acko.domain.manifest;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.parameter.ConfNumberParser;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.PodSettings;
import java.math.BigInteger;
import java.util.Optional;

/**
 * Computes the resources of the containers that run the server image. It takes the user's values,
 * and can add default CPU and memory requests where the user has set no value.
 */
final class ServerResources {
  /**
   * The default CPU request. It keeps the server responsive beside a busy pod, and lets three pods
   * fit on a small machine.
   */
  private static final String CPU = "200m";

  private ServerResources() {}

  static JsonObject of(ObjectNames names, PodSettings pod, ConfFile conf) {
    JsonObject defaults =
        JsonObject.build()
            .putText("cpu", pod.requests("cpu") ? Optional.empty() : Optional.of(CPU))
            .putText(
                "memory", pod.requests("memory") ? Optional.empty() : Optional.of(memory(conf)))
            .build();
    return names.defaults().protectsPods() && !defaults.isEmpty()
        ? pod.serverResources().overlaidBy(JsonObject.of("requests", defaults))
        : pod.serverResources();
  }

  /**
   * Returns the default memory request: the size of the in-memory data plus what an idle server
   * uses. The indexes are left out, because the spec does not say how many records there will be.
   */
  private static String memory(ConfFile conf) {
    BigInteger bytes =
        conf.blocks("namespace").stream()
            .flatMap(namespace -> namespace.block("storage-engine").stream())
            .filter(engine -> engine.label().contains("memory"))
            .map(ServerResources::dataBytes)
            .reduce(BigInteger.ZERO, BigInteger::add);
    return bytes.shiftRight(20).add(BigInteger.valueOf(PodSettings.IDLE_SERVER_MEBIBYTES)) + "Mi";
  }

  private static BigInteger dataBytes(ConfBlock engine) {
    BigInteger files = BigInteger.valueOf(engine.settings("file").count());
    return size(engine, "data-size").add(size(engine, "filesize").multiply(files));
  }

  private static BigInteger size(ConfBlock engine, String name) {
    return engine
        .values(name)
        .flatMap(words -> ConfNumberParser.size(String.join("", words)))
        .orElse(BigInteger.ZERO);
  }
}
