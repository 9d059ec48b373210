package io.acko.adapters.simulation.aerospike.info;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.conf.KeyValues;
import io.acko.adapters.simulation.aerospike.conf.RuntimeSettings;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.TestMesh;
import io.acko.domain.PropertySeed;
import io.acko.domain.aerospike.config.TestConfig;
import io.acko.domain.aerospike.diff.ChangeImpact;
import io.acko.domain.aerospike.diff.ConfigChangeSet;
import io.acko.domain.aerospike.diff.ConfigDiff;
import io.acko.domain.aerospike.info.SetConfigCommand;
import io.acko.domain.aerospike.parameter.ParameterTable;
import io.acko.domain.aerospike.parameter.RawRow;
import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.aerospike.validation.ConfigValidationResult;
import io.acko.domain.aerospike.validation.ConfigValidations;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that applying a dynamic change gives the same configuration as restarting with it. */
@Tag("full")
class DynamicChangesAcceptedTest {
  private static final long SEED = PropertySeed.VALUE;

  /** Parameters whose valid values depend on the cluster size or the open-file limit. */
  private static final Set<String> ENVIRONMENT_DEPENDENT =
      Set.of("min-cluster-size", "proto-fd-max");

  private static final List<RawRow> ROWS =
      RawRow.parameters().stream()
          .filter(row -> row.setConfig().startsWith("live"))
          .filter(row -> !ENVIRONMENT_DEPENDENT.contains(row.name()))
          .toList();

  @Test
  void dynamicChangeMatchesRestart() {
    System.out.println("live.seed=" + SEED);
    Random random = new Random(SEED);
    int live = 0;
    for (int i = 0; i < 1500; i++) {
      ConfigValidationResult before = ConfigValidations.of(config(random));
      ConfigValidationResult after = ConfigValidations.of(config(random));
      ConfigChangeSet change =
          ConfigDiff.between(before.conf(), after.conf(), ParameterTable.of(ServerVersion.NEWEST));
      boolean isGood =
          ValidationFinding.errors(before.findings()).isEmpty()
              && ValidationFinding.errors(after.findings()).isEmpty();
      if (isGood && change.impact() == ChangeImpact.DYNAMIC) {
        live++;
        taken(before, after, change, "-Dproperty.seed=%d, change %d".formatted(SEED, i));
      }
    }
    assertThat(live).isGreaterThan(100);
  }

  private static JsonObject config(Random random) {
    JsonObject config = TestConfig.BASE;
    for (int n = random.nextInt(6); n > 0; n--) {
      RawRow row = ROWS.get(random.nextInt(ROWS.size()));
      List<String> values = row.accepted();
      JsonValue value = JsonValue.of(values.get(random.nextInt(values.size())));
      config = TestConfig.joined(config, TestConfig.of(row.context(), row.name(), value).config());
    }
    return config;
  }

  private static void taken(
      ConfigValidationResult before,
      ConfigValidationResult after,
      ConfigChangeSet change,
      String what) {
    TestMesh lab = TestMesh.measured(7);
    Server server = lab.startWith("A1", before.conf().text());
    lab.reconcileRun(3_500);
    InfoHandler handler = new InfoHandler(lab.mesh(), server, Connections.NONE);
    for (SetConfigCommand command : change.commands()) {
      assertThat(handler.answer(command.text(), lab.now()))
          .as("%s: %s", what, command)
          .isEqualTo("ok");
    }
    Server fresh = TestMesh.measured(7).startWith("A1", after.conf().text());
    assertThat(reported(server.settings())).as(what).isEqualTo(reported(fresh.settings()));
  }

  private static Set<String> reported(RuntimeSettings settings) {
    TreeSet<String> reported = new TreeSet<>();
    for (KeyValues one :
        List.of(
            settings.service(),
            settings.network(),
            settings.namespace("test").orElseThrow(),
            settings.set("test", "demo"))) {
      reported.addAll(List.of(one.toString().split(";")));
    }
    return reported;
  }
}
