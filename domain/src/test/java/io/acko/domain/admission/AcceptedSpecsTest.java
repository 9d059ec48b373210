package io.acko.domain.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.conffile.ConfParser;
import io.acko.domain.aerospike.parameter.ParameterTable;
import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.aerospike.validation.ConfigValidationResult;
import io.acko.domain.aerospike.validation.EffectiveConfig;
import io.acko.domain.failure.Reading;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.spec.ClusterSpec;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rendered file parses to the same tree and has no validation errors. */
@Tag("nightly")
class AcceptedSpecsTest extends AcceptedSpecsContract {
  @Override
  protected int count() {
    return Integer.getInteger("specs.count", 1000);
  }

  @Override
  protected void start(AcceptedSpecs.Accepted accepted, ClusterSpec spec, String conf) {
    Reading<ConfFile> parsed = ConfParser.parse(conf);
    assertThat(parsed).as("%s%n%s", accepted, conf).isInstanceOf(Reading.Known.class);
    ConfFile read = parsed.known().orElseThrow();
    assertThat(read.text()).isEqualTo(conf);
    ParameterTable table = ParameterTable.of(ServerVersion.ofImage(spec.image()));
    EffectiveConfig config = EffectiveConfig.of(Optional.of(ConfDocument.of(read)), "demo", table);
    assertThat(ValidationFinding.errors(ConfigValidationResult.of(config, 0, table).findings()))
        .as("%s%n%s", accepted, conf)
        .isEmpty();
  }

  /** The contract would prove nothing if the generator produced only valid specs. */
  @Test
  void generatorProducesValidAndInvalidSpecs() {
    SpecGenerator generator = new SpecGenerator(new Random(1));
    long allowed = 0;
    for (int i = 0; i < 500; i++) {
      allowed += AcceptedSpecs.isAllowed(generator.spec()) ? 1 : 0;
    }
    assertThat(allowed).isBetween(100L, 450L);
  }
}
