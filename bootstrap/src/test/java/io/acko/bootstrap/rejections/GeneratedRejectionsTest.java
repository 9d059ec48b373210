package io.acko.bootstrap.rejections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.ApiResponse;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.failure.ApiAnswer;
import io.acko.domain.failure.ApiRequest;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureKind;
import io.acko.domain.failure.Rejection;
import io.acko.domain.failure.RejectionRules;
import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.SuccessorPod;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.reconcile.report.RejectedFields;
import io.acko.domain.reconcile.report.RejectedSpec;
import io.acko.domain.spec.ClusterSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Spoils each field of the Kubernetes structures in a spec, and sends the resulting objects to a
 * real API server as dry runs. For each mistake that passes validation and is rejected:
 *
 * <ul>
 *   <li>The failure is permanent, and its advice names the field of the spec.
 *   <li>The same answer to the valid object is transient. That is what the operator sees if a
 *       mutating webhook makes the mistake, because the API server validates after admission.
 * </ul>
 */
@WithControlPlane
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GeneratedRejectionsTest {
  private static final String NAMESPACE = "generated-rejections";

  /** These errors end with an option of the API server, so the object is not invalid in itself. */
  private static final Pattern OPTION =
      Pattern.compile("disallowed by cluster policy|feature.gate");

  private KubernetesClient client;
  private RestClient api;

  @BeforeAll
  void connect(ControlPlane controlPlane) {
    client = controlPlane.newClient();
    // An apply with a wrong type is answered with 500, which fabric8 would retry for a minute.
    client.getConfiguration().setRequestRetryBackoffLimit(0);
    api = new RestClient(client, Duration.ofSeconds(30));
    JsonObject namespace = Doc.of("{metadata: {name: " + NAMESPACE + "}}");
    assertThat(api.create(new ApiPath("/api/v1/namespaces"), namespace))
        .isInstanceOf(ApiResponse.Accepted.class);
  }

  @AfterAll
  void disconnect() {
    client.close();
  }

  @ParameterizedTest
  @MethodSource("io.acko.bootstrap.rejections.Structure#all")
  void everyMistakeIsRefusedOrPermanent(Structure structure, TestReporter reporter) {
    assertThat(structure.errors(structure.spec())).isEmpty();
    List<JsonObject> valid = structure.objects(structure.spec());
    List<String> unexpected =
        valid.stream()
            .flatMap(one -> rejection(one).stream())
            .map(ApiResponse.Rejected::message)
            .toList();
    assumeFalse(
        unexpected.stream().anyMatch(one -> one.contains("field not declared in schema")),
        "this version of Kubernetes lacks a field");
    assertThat(unexpected).isEmpty();

    List<SpoiledSpec> cases = SpoiledSpec.below(structure.path(), structure.spec());
    List<SpoiledSpec> admitted =
        cases.stream().filter(one -> structure.errors(one.spec()).isEmpty()).toList();
    List<List<String>> verdicts =
        admitted.parallelStream().flatMap(one -> judge(structure, valid, one).stream()).toList();
    int rejected = verdicts.size();
    List<String> wrong = verdicts.stream().flatMap(List::stream).toList();

    reporter.publishEntry(
        "%d cases, %d refused by validation, %d rejected"
            .formatted(cases.size(), cases.size() - admitted.size(), rejected));
    assertThat(cases).hasSizeGreaterThan(admitted.size() - rejected);
    assertThat(wrong).isEmpty();
  }

  /** Returns what is wrong with the verdict; empty if the API server accepts the mistake. */
  private Optional<List<String>> judge(
      Structure structure, List<JsonObject> valid, SpoiledSpec one) {
    List<JsonObject> objects = structure.objects(one.spec());
    for (int i = 0; i < objects.size(); i++) {
      JsonObject object = objects.get(i);
      Optional<ApiResponse.Rejected> answer =
          valid.contains(object) ? Optional.empty() : rejection(object);
      if (answer.isPresent()) {
        return Optional.of(
            misjudgments(one, object, valid.get(i), answer.get()).stream()
                .map(how -> one + ": " + how + ": " + answer.get().message())
                .toList());
      }
    }
    return Optional.empty();
  }

  private static List<String> misjudgments(
      SpoiledSpec one, JsonObject object, JsonObject original, ApiResponse.Rejected rejected) {
    ApiAnswer answer = rejected.answer();
    Failure failure = failure(rejected.request(), answer);
    boolean isPermanent = failure.kind() == FailureKind.PERMANENT;
    if (!answer.causes().isEmpty()
        && answer.causes().stream().allMatch(cause -> OPTION.matcher(cause.message()).find())) {
      return isPermanent ? List.of("permanent, although an option cures it") : List.of();
    }
    List<String> wrong = new ArrayList<>();
    String kind = rejected.request().kind();
    if (!isPermanent) {
      wrong.add("transient");
    } else {
      String advice = advice(one.spec(), object, failure);
      if (!namesField(advice, one.path())) {
        wrong.add("advises '" + advice + "'");
      }
    }
    // An object that cannot be decoded never reaches a webhook. Only validation gives causes.
    JsonObject sent = kind.equals("Pod") ? SuccessorPod.first(original) : original;
    if (!answer.causes().isEmpty()
        && failure(new ApiRequest(ApiRequest.Verb.WRITE, kind, sent), answer).kind()
            == FailureKind.PERMANENT) {
      wrong.add("permanent if a webhook causes it");
    }
    return wrong;
  }

  /** Returns the advice for a new cluster, where no earlier spec helps to find the field. */
  private static String advice(JsonObject spec, JsonObject object, Failure failure) {
    Failure traced = RejectedFields.withSource(spec, object, failure);
    if (spec.has("job")) {
      return RejectedFields.source(traced).orElse("");
    }
    ClusterResource resource = Clusters.resource(ClusterSpec.read(spec));
    return RejectedSpec.explain(resource, List.of(), traced).advice().action();
  }

  /**
   * An error about two fields is reported at one of them, or at the structure around them. So the
   * advice may also name a field beside the spoiled one.
   */
  private static boolean namesField(String advice, String spoiled) {
    return Pattern.compile("spec\\.(?:no good|[^ ,;])+")
        .matcher(advice)
        .results()
        .map(MatchResult::group)
        .findFirst()
        .filter(named -> named.startsWith(parent(spoiled)) || spoiled.startsWith(parent(named)))
        .filter(named -> parent(named).contains("."))
        .isPresent();
  }

  private static String parent(String path) {
    return path.substring(0, path.lastIndexOf('.'));
  }

  private static Failure failure(ApiRequest request, ApiAnswer answer) {
    return ((Rejection.Failed) RejectionRules.classify(request, answer)).failure();
  }

  /** Sends the requests that the operator sends for an object. */
  private Optional<ApiResponse.Rejected> rejection(JsonObject object) {
    return send(object)
        .or(
            () ->
                object.has("kind", "StatefulSet")
                    ? send(SuccessorPod.first(object))
                    : Optional.empty());
  }

  private Optional<ApiResponse.Rejected> send(JsonObject object) {
    String kind = object.text("kind").orElseThrow();
    String plural = kind.toLowerCase(Locale.ROOT).replaceFirst("y$", "ie") + "s";
    ApiPath path = ApiPath.collection(NAMESPACE, object.text("apiVersion").orElseThrow(), plural);
    JsonObject body = object.with("metadata", object.map("metadata").without("namespace"));
    ApiResponse response =
        Set.of("Pod", "Job").contains(kind)
            ? api.create(path.with("dryRun", "All"), body)
            : api.patch(
                path.below(object.text("metadata", "name").orElseThrow())
                    .with("fieldManager", "acko")
                    .with("dryRun", "All"),
                RestClient.ContentType.APPLY,
                body);
    assertThat(response).isNotInstanceOf(ApiResponse.NoResponse.class);
    return response instanceof ApiResponse.Rejected rejected
        ? Optional.of(rejected)
        : Optional.empty();
  }
}
