package io.acko.domain.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.PropertySeed;
import io.acko.domain.aerospike.config.AerospikeNodeId;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A server must start with every admitted spec.
 *
 * <p>Subclasses define what starting means: parsing the file, or running a simulated or real
 * server.
 */
public abstract class AcceptedSpecsContract {
  private static final long SEED = PropertySeed.VALUE;

  /** Returns the number of specs to test. */
  protected abstract int count();

  /** Returns whether the server under test is expected to run the spec. */
  protected boolean runs(AcceptedSpecs.Accepted accepted) {
    return true;
  }

  /**
   * Starts the first server of a rack.
   *
   * @param conf the whole file, with the node id filled in
   */
  protected abstract void start(AcceptedSpecs.Accepted accepted, ClusterSpec spec, String conf);

  @Test
  void serverStartsWithEveryAdmittedSpec() {
    AcceptedSpecs.of(SEED)
        .filter(this::runs)
        .limit(count())
        .forEach(
            accepted -> {
              ClusterSpec spec = accepted.spec();
              for (Rack rack : spec.racks()) {
                String conf =
                    ServerConfig.of(spec, rack)
                        .render(accepted.names(), spec, List.of())
                        .replace(
                            AerospikeNodeId.PLACEHOLDER, new AerospikeNodeId(rack.id(), 0).text());
                assertThat(conf).as("%s", accepted).isNotBlank();
                start(accepted, spec, conf);
              }
            });
  }
}
