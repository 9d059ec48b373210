package io.acko.domain.manifest;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.parameter.ConfNumberParser;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.PodSettings;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.topology.PodSeparation;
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

  /** GKE Autopilot rejects a pod that has a required anti-affinity and requests less CPU. */
  private static final String CPU_WITH_ANTI_AFFINITY = "500m";

  private ServerResources() {}

  static JsonObject of(ObjectNames names, ClusterSpec spec, Rack rack) {
    PodSettings pod = spec.pod();
    ConfFile conf = ServerConfig.of(spec, rack).withoutSeeds(names, spec);
    String cpu =
        names.defaults().separatesPods() && new PodSeparation(names, spec).hasRequiredTerm(rack)
            ? CPU_WITH_ANTI_AFFINITY
            : CPU;
    JsonObject defaults =
        JsonObject.build()
            .putText("cpu", pod.requests("cpu") ? Optional.empty() : Optional.of(cpu))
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
