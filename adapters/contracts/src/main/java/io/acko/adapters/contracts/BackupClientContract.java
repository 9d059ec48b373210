package io.acko.adapters.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.kubernetes.BackupClient;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.BackupKey;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.ClusterKey;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The contract of every {@link BackupClient} implementation. */
public abstract class BackupClientContract {
  protected abstract ContractEnvironment environment();

  protected abstract BackupClient client();

  @Test
  void createsResourceOnlyOnce() {
    assertThat(client().stored(key("one"))).isInstanceOf(ReadResult.NotFound.class);

    assertThat(client().create(key("one"), spec("demo"))).isInstanceOf(StepOutcome.Done.class);
    assertThat(client().create(key("one"), spec("other"))).isInstanceOf(StepOutcome.Conflict.class);

    assertThat(client().stored(key("one")))
        .isInstanceOfSatisfying(
            ReadResult.Found.class,
            found ->
                assertThat(((JsonObject) found.value()).text("spec", "clusterName"))
                    .contains("demo"));
  }

  @Test
  void listsOnlyOneKindOfOneCluster() {
    client().create(key("one"), spec("demo"));
    client().create(key("two"), spec("other"));

    assertThat(names(BackupKind.BACKUP, environment().namespace())).containsExactly("one");
    assertThat(names(BackupKind.RESTORE, environment().namespace())).isEmpty();
    assertThat(names(BackupKind.BACKUP, "elsewhere")).isEmpty();
  }

  private List<String> names(BackupKind kind, String namespace) {
    return client().list(kind, new ClusterKey(namespace, "demo")).known().orElseThrow().stream()
        .peek(one -> assertThat(one.text("kind")).contains(kind.kind()))
        .map(one -> one.text("metadata", "name").orElseThrow())
        .toList();
  }

  private BackupKey key(String name) {
    return new BackupKey(BackupKind.BACKUP, environment().namespace(), name);
  }

  private static JsonObject spec(String cluster) {
    return JsonObject.build()
        .put("clusterName", cluster)
        .put("destination", JsonObject.of("pvc", JsonObject.of("claimName", "backups")))
        .build();
  }
}
