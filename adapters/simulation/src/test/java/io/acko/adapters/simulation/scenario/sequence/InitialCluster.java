package io.acko.adapters.simulation.scenario.sequence;

import io.acko.adapters.simulation.scenario.SpecBuilder;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The stable cluster with which a sequence begins. It has one rack, and stores its records on PVCs.
 *
 * @param replicas the replication factor, which a cluster with fewer pods gets when it grows
 * @param shadowFiles whether the data file is on an emptyDir, and only its shadow on the PVC
 * @param waitsSilently whether the servers are silent until they have joined, as in version 8.2
 */
record InitialCluster(int pods, int replicas, boolean shadowFiles, boolean waitsSilently) {
  private static final Pattern NAME =
      Pattern.compile("(\\d) pods?(?: with (\\d) replicas?)?( with shadow files)?( on 8\\.2)?");
  private static final int USUAL_REPLICAS = 2;
  private static final String LOCAL = "/opt/aerospike/local";

  static InitialCluster parse(String name) {
    Matcher match = NAME.matcher(name);
    if (!match.matches()) {
      throw new IllegalArgumentException("not a cluster: " + name);
    }
    return new InitialCluster(
        Integer.parseInt(match.group(1)),
        match.group(2) == null ? USUAL_REPLICAS : Integer.parseInt(match.group(2)),
        match.group(3) != null,
        match.group(4) != null);
  }

  /** Returns the spec of this cluster with another size, and with these storage parameters. */
  JsonObject spec(int size, JsonObject storageEngine) {
    JsonObject files =
        shadowFiles
            ? JsonObject.of("file", LOCAL + "/test.dat /opt/aerospike/data/test.shadow")
            : JsonObject.EMPTY;
    JsonObject spec =
        new SpecBuilder()
            .pvcs(true)
            .size(size)
            .replicationFactor(replicas)
            .preflight(false)
            .storageEngine(files.overlaidBy(storageEngine))
            .build();
    JsonObject podSpec = spec.map("podSpec").with("terminationGracePeriodSeconds", JsonValue.of(5));
    return (shadowFiles ? withEmptyDir(spec) : spec).with("podSpec", podSpec);
  }

  private static JsonObject withEmptyDir(JsonObject spec) {
    JsonObject local =
        JsonObject.of("name", "local")
            .with("source", JsonObject.of("emptyDir", JsonObject.EMPTY))
            .with("aerospike", JsonObject.of("path", LOCAL));
    JsonObject pvc = spec.map("storage").list("volumes").maps().getFirst();
    return spec.with("storage", JsonObject.of("volumes", JsonArray.of(pvc, local)));
  }

  @Override
  public String toString() {
    return (pods == 1 ? "1 pod" : pods + " pods")
        + (replicas == USUAL_REPLICAS ? "" : " with " + replicas + " replica")
        + (replicas > USUAL_REPLICAS ? "s" : "")
        + (shadowFiles ? " with shadow files" : "")
        + (waitsSilently ? " on 8.2" : "");
  }
}
