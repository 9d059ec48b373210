package io.acko.application.usecase;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.kubernetes.ClusterEditor;
import io.acko.application.port.kubernetes.ClusterReader;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EditClusterTest {
  private static final ClusterKey KEY = new ClusterKey("data", "demo");

  private final FakeApi api = new FakeApi();
  private final EditCluster tested = new EditCluster(api, api);

  @Test
  void pauseIsConditionalOnReadVersion() {
    api.stored = Optional.of(cluster("7", JsonObject.EMPTY));

    assertThat(tested.apply(KEY, new PauseEdit())).isInstanceOf(EditResult.Done.class);

    assertThat(api.seen).extracting(WritePrecondition::version).containsExactly(version("7"));
    assertThat(api.stored.orElseThrow().text("spec", "paused")).contains("true");
    assertThat(api.stored.orElseThrow().text("spec", "size")).contains("3");
  }

  @Test
  void skipsWriteWhenAlreadyInState() {
    api.stored = Optional.of(cluster("7", JsonObject.EMPTY.with("paused", JsonValue.of(true))));

    assertThat(tested.apply(KEY, new PauseEdit())).isInstanceOf(EditResult.Unchanged.class);
    assertThat(tested.apply(KEY, new UnpauseEdit())).isInstanceOf(EditResult.Done.class);
    assertThat(tested.apply(KEY, new UnpauseEdit())).isInstanceOf(EditResult.Unchanged.class);

    assertThat(api.seen).hasSize(1);
    assertThat(api.stored.orElseThrow().at("spec", "paused")).isEmpty();
  }

  @Test
  void retriesAfterConflict() {
    api.stored = Optional.of(cluster("7", JsonObject.EMPTY));
    api.answers.add(new StepOutcome.Conflict("changed"));

    assertThat(tested.apply(KEY, new PauseEdit())).isInstanceOf(EditResult.Done.class);
    assertThat(api.seen).hasSize(2);
  }

  @Test
  void givesUpAfterRepeatedConflicts() {
    api.stored = Optional.of(cluster("7", JsonObject.EMPTY));
    for (int i = 0; i < 20; i++) {
      api.answers.add(new StepOutcome.Conflict("changed"));
    }

    assertThat(tested.apply(KEY, new PauseEdit()))
        .isEqualTo(new EditResult.Rejected("was modified concurrently", "try again"));
    assertThat(api.seen.size()).isLessThan(20);
  }

  @Test
  void doesNotWriteMissingOrUnreadableCluster() {
    assertThat(tested.apply(KEY, new PauseEdit()))
        .isInstanceOfSatisfying(
            EditResult.Rejected.class, no -> assertThat(no.why()).isEqualTo("does not exist"));
    api.blind = true;
    assertThat(tested.apply(KEY, new PauseEdit()))
        .isInstanceOfSatisfying(
            EditResult.Rejected.class, no -> assertThat(no.why()).contains("cannot be read"));
    assertThat(api.seen).isEmpty();
  }

  @Test
  void reportsApiServerRejection() {
    api.stored = Optional.of(cluster("7", JsonObject.EMPTY));
    api.answers.add(
        new StepOutcome.Failed(
            new Failure.Rejected(FailureReason.FORBIDDEN, "demo may not be patched by you")));

    assertThat(tested.apply(KEY, new PauseEdit()))
        .isInstanceOfSatisfying(
            EditResult.Rejected.class, no -> assertThat(no.why()).contains("by you"));
  }

  @Test
  void saysThatAChangeMayBeAppliedOnlyIfTheOutcomeIsUnknown() {
    assertThat(
            List.of(
                FailureReason.FORBIDDEN,
                FailureReason.UNAUTHORIZED,
                FailureReason.WEBHOOK_DENIED,
                FailureReason.WEBHOOK_UNAVAILABLE,
                FailureReason.REJECTED_BY_API_SERVER))
        .allSatisfy(
            reason ->
                assertThat(adviceAfter(new Failure.Rejected(reason, "no")))
                    .startsWith("nothing was changed"));
    assertThat(
            List.of(
                new Failure.NoResponse(FailureReason.TIMEOUT, "late"),
                new Failure.Rejected(FailureReason.API_SERVER_ERROR, "etcd"),
                new Failure.Unexpected("interrupted")))
        .allSatisfy(failure -> assertThat(adviceAfter(failure)).contains("may have been applied"));
  }

  private String adviceAfter(Failure failure) {
    api.stored = Optional.of(cluster("7", JsonObject.EMPTY));
    api.answers.add(new StepOutcome.Failed(failure));
    return ((EditResult.Rejected) tested.apply(KEY, new PauseEdit())).fix();
  }

  private static JsonObject cluster(String version, JsonObject spec) {
    JsonObject metadata =
        JsonObject.build().put("uid", "u").put("resourceVersion", version).build();
    return JsonObject.build()
        .put("metadata", metadata)
        .put("spec", spec.with("size", JsonValue.of(3)))
        .build();
  }

  private static ResourceVersion version(String text) {
    return new ResourceVersion(text);
  }

  /** An API server with one cluster. */
  private static final class FakeApi implements ClusterReader, ClusterEditor {
    private Optional<JsonObject> stored = Optional.empty();
    private boolean blind;
    private final Deque<StepOutcome> answers = new ArrayDeque<>();
    private final List<WritePrecondition> seen = new ArrayList<>();

    @Override
    public Reading<List<JsonObject>> list(Optional<String> namespace) {
      return new Reading.Known<>(stored.stream().toList());
    }

    @Override
    public ReadResult<JsonObject> stored(ClusterKey key) {
      return blind ? new ReadResult.Unknown<>("no answer") : ReadResult.of(stored);
    }

    @Override
    public Reading<List<Event>> events(ClusterKey key, Uid uid) {
      return new Reading.Known<>(List.of());
    }

    @Override
    public Optional<String> zone(String node) {
      return Optional.empty();
    }

    @Override
    public Reading<Map<String, String>> podNodes(ClusterKey key) {
      return new Reading.Known<>(Map.of());
    }

    @Override
    public StepOutcome edit(ClusterKey key, WritePrecondition precondition, JsonObject spec) {
      seen.add(precondition);
      if (!answers.isEmpty()) {
        return answers.removeFirst();
      }
      stored = stored.map(object -> object.with("spec", spec));
      return new StepOutcome.Done(version("8"));
    }
  }
}
