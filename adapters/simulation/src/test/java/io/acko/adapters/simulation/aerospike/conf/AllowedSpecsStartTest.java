package io.acko.adapters.simulation.aerospike.conf;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.admission.AcceptedSpecs;
import io.acko.domain.admission.AcceptedSpecsContract;
import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.spec.ClusterSpec;
import org.junit.jupiter.api.Tag;

/** Checks that the simulated server starts with every spec that admission accepts. */
@Tag("nightly")
class AllowedSpecsStartTest extends AcceptedSpecsContract {
  @Override
  protected int count() {
    return 1000;
  }

  /**
   * The simulated server models only 8.1, and 8.0 allows smaller sizes. If admission warns that it
   * cannot check a setting, the preflight tests that setting instead.
   */
  @Override
  protected boolean runs(AcceptedSpecs.Accepted accepted) {
    ServerVersion desired = ServerVersion.ofImage(accepted.spec().image());
    return desired.compareTo(new ServerVersion(8, 1, 0)) >= 0 && !accepted.hasUncheckedSetting();
  }

  @Override
  protected void start(AcceptedSpecs.Accepted accepted, ClusterSpec spec, String conf) {
    assertThat(ServerConf.read(conf, new UnlimitedHost()))
        .as("%s%n%s", accepted, conf)
        .isInstanceOf(ServerConf.ParseResult.Accepted.class);
  }
}
