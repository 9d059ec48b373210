package io.acko.domain.failure;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The meaning of the API server's errors. Most messages are shortened from the answers that {@code
 * ProvokedRejectionsTest} records.
 */
class RejectionRulesTest {
  private static final JsonObject BODY = Doc.of("{spec: {port: 70000}}");
  private static final ApiRequest WRITE = new ApiRequest(ApiRequest.Verb.WRITE, "Service", BODY);
  private static final ApiAnswer.Cause OWN_PORT =
      new ApiAnswer.Cause(
          "FieldValueInvalid", "spec.port", "Invalid value: 70000: must be between 1 and 65535");
  private static final ApiAnswer.Cause FOREIGN_FIELD =
      new ApiAnswer.Cause("FieldValueNotFound", "spec.injected", "Not found: \"x\"");

  /** Each answer also has the code and the cause of a permanent failure, which must not count. */
  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          WEBHOOK_DENIED           | admission webhook "a" denied the request: failed to create typed patch object
          WEBHOOK_DENIED           | admission webhook "a" denied the request: pods "x" is forbidden: exceeded quota: x
          WEBHOOK_DENIED           | pods "x" is forbidden: ValidatingAdmissionPolicy 'x' with binding 'x' denied request: exceeded quota
          WEBHOOK_DENIED           | pods "x" is forbidden: policy 'x' with binding 'x' denied request: no
          WEBHOOK_UNAVAILABLE      | Internal error occurred: failed calling webhook "a": connection refused
          FORBIDDEN                | pods is forbidden: User "a" cannot list resource "pods"
          FORBIDDEN                | statefulsets.apps "x" is forbidden: cannot set blockOwnerDeletion if an ownerReference refers to
          QUOTA_EXCEEDED           | pods "x" is forbidden: exceeded quota: x, requested: pods=1, used: pods=3, limited: pods=3
          QUOTA_REQUIRES_RESOURCES | pods "x" is forbidden: failed quota: x: must specify limits.memory for: a
          LIMIT_RANGE_VIOLATED     | pods "x" is forbidden: [maximum cpu usage per Container is 1, but limit is 2]
          LIMIT_RANGE_VIOLATED     | persistentvolumeclaims "x" is forbidden: minimum storage usage per PersistentVolumeClaim is 5Gi
          LIMIT_RANGE_VIOLATED     | pods "x" is forbidden: memory max limit to request ratio per Container is 2
          POD_SECURITY_VIOLATED    | pods "x" is forbidden: violates PodSecurity "restricted:latest"
          REFERENCE_NOT_FOUND      | pods "x" is forbidden: error looking up service account data/db
          REFERENCE_NOT_FOUND      | pods "x" is forbidden: no PriorityClass with name db was found
          REFERENCE_NOT_FOUND      | pods "x" is forbidden: pod rejected: RuntimeClass "db" not found
          VOLUME_NOT_EXPANDABLE    | persistentvolumeclaims "x" is forbidden: only dynamically provisioned pvc can be resized
          SERVICE_RANGE_FULL       | Internal error occurred: failed to allocate a nodePort: range is full
          REQUEST_TOO_LARGE        | etcdserver: request is too large
          REQUEST_TOO_LARGE        | rpc error: code = ResourceExhausted desc = trying to send message larger than max
          """)
  void theStartOfTheMessageNamesACauseOutsideTheSpec(FailureReason reason, String message) {
    Failure failure = failure(WRITE, answer(422, "Invalid", message, OWN_PORT));

    assertThat(failure).isEqualTo(new Failure.Rejected(reason, message));
    assertThat(failure.kind()).isEqualTo(FailureKind.TRANSIENT);
    assertThat(RejectionRules.classifyQuoted(message)).isEqualTo(reason);
  }

  @Test
  void knownWordsLaterInTheMessageMeanNothing() {
    assertThat(RejectionRules.recognize("Pod \"x\" is invalid: Invalid value: \"exceeded quota\""))
        .isEmpty();
  }

  @ParameterizedTest(name = "{0} {1}: {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          400 | BadRequest            | UNRECOGNIZED_REJECTION
          401 | Unauthorized          | UNAUTHORIZED
          403 | Forbidden             | UNRECOGNIZED_REJECTION
          404 | NotFound              | NOT_FOUND
          408 | ''                    | TIMEOUT
          413 | RequestEntityTooLarge | REQUEST_TOO_LARGE
          422 | Invalid               | OBJECT_INVALID
          422 | ''                    | UNRECOGNIZED_REJECTION
          429 | TooManyRequests       | THROTTLED
          499 | ''                    | UNRECOGNIZED_REJECTION
          500 | InternalError         | API_SERVER_ERROR
          503 | ServiceUnavailable    | API_SERVER_ERROR
          504 | Timeout               | TIMEOUT
          """)
  void aStatusCodeAloneIsNeverPermanent(int code, String status, FailureReason reason) {
    Failure failure = failure(WRITE, answer(code, status, "the answer"));

    assertThat(failure.reason()).isEqualTo(reason);
    assertThat(failure.kind()).isEqualTo(FailureKind.TRANSIENT);
    assertThat(failure.message()).isEqualTo("the answer");
  }

  @ParameterizedTest
  @CsvSource({
    "Pod \"x\" is invalid: must be less than or equal to cpu limit, OBJECT_INVALID",
    "Internal error occurred: no leader, API_SERVER_ERROR",
    "pods \"x\" is forbidden: label \"a\" is invalid: no, UNRECOGNIZED_REJECTION"
  })
  void quotedErrorGetsTheReasonOfItsStatusCode(String message, FailureReason reason) {
    assertThat(RejectionRules.classifyQuoted(message)).isEqualTo(reason);
  }

  /** The wordings are those of Kubernetes' {@code ValidateStatefulSetUpdate} in each version. */
  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1.36 | spec                      | Forbidden: updates to statefulset spec for fields other than
          1.37 | spec.podManagementPolicy  | Invalid value: "Parallel": field is immutable
          1.37 | spec.volumeClaimTemplates | Invalid value: [{"name":"LONG"}]: field is immutable
          1.38 | spec.podManagementPolicy  | Invalid value: null: field is immutable
          1.38 | spec.volumeClaimTemplates | Invalid value: null: field is immutable
          """)
  void anImmutableFieldIsRecognizedButDoesNotProveThatTheSpecIsAtFault(
      String version, String field, String text) {
    JsonObject body = Doc.of("{spec: {podManagementPolicy: Parallel, volumeClaimTemplates: []}}");
    ApiRequest request = new ApiRequest(ApiRequest.Verb.WRITE, "StatefulSet", body);
    ApiAnswer.Cause cause =
        new ApiAnswer.Cause("FieldValueInvalid", field, text.replace("LONG", "x".repeat(2000)));

    Failure failure = failure(request, answer(422, "Invalid", cause.text(), cause));
    Failure denial =
        failure(
            request, answer(422, "Invalid", "admission webhook \"a\" denied the request", cause));

    assertThat(failure.kind()).isEqualTo(FailureKind.TRANSIENT);
    assertThat(failure.message()).contains(field);
    assertThat(RejectionRules.isImmutableFieldError(failure)).isTrue();
    assertThat(RejectionRules.isImmutableFieldError(denial)).isFalse();
    assertThat(
            RejectionRules.isImmutableFieldError(
                failure(request, answer(422, "Invalid", "is invalid", FOREIGN_FIELD))))
        .isFalse();
  }

  /** The validity of a PVC also depends on its volume, and that of a custom resource on its CRD. */
  @ParameterizedTest(name = "{0} {1}: {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          WRITE        | StatefulSet           | PERMANENT
          WRITE        | Pod                   | PERMANENT
          WRITE        | Job                   | PERMANENT
          WRITE        | Service               | PERMANENT
          WRITE        | ConfigMap             | PERMANENT
          WRITE        | PodDisruptionBudget   | PERMANENT
          WRITE        | NetworkPolicy         | PERMANENT
          WRITE        | PersistentVolumeClaim | TRANSIENT
          WRITE        | ServiceMonitor        | TRANSIENT
          WRITE        | AerospikeCluster      | TRANSIENT
          WRITE_STATUS | Pod                   | TRANSIENT
          DELETE       | Pod                   | TRANSIENT
          READ         | Pod                   | TRANSIENT
          """)
  void onlyAWriteThatIsInvalidInItselfIsPermanent(
      ApiRequest.Verb verb, String kind, FailureKind expected) {
    ApiRequest request = new ApiRequest(verb, kind, BODY);

    assertThat(failure(request, answer(422, "Invalid", "is invalid", OWN_PORT)).kind())
        .isEqualTo(expected);
    assertThat(failure(request, answer(500, "", "failed to create typed patch object")).kind())
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "failed to create typed patch object (/x; /v1, Kind=Pod): duplicate entries for key",
        "failed to convert new object (/x; apps/v1, Kind=StatefulSet) to proper version",
        "Pod in version \"v1\" cannot be handled as a Pod: quantities must match"
      })
  void aRequestThatCannotBeDecodedIsPermanent(String message) {
    assertThat(failure(WRITE, answer(500, "", message)))
        .isEqualTo(new Failure.Rejected(FailureReason.REJECTED_BY_API_SERVER, message));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a value that was sent       | 422 | Invalid   | FieldValueInvalid    | spec.port          | Invalid value: 70000  | REJECTED_BY_API_SERVER
          a value that was not sent   | 422 | Invalid   | FieldValueInvalid    | spec.port          | Invalid value: 80000  | OBJECT_INVALID
          not a validation error      | 403 | Forbidden | FieldValueInvalid    | spec.port          | Invalid value: 70000  | UNRECOGNIZED_REJECTION
          an IPv6-only cluster        | 422 | Invalid   | FieldValueInvalid    | spec.ipFamilies[0] | IPv4 not configured   | IPV4_NOT_CONFIGURED
          another IP family error     | 422 | Invalid   | FieldValueInvalid    | spec.ipFamilies[0] | may not change        | OBJECT_INVALID
          another unconfigured field  | 422 | Invalid   | FieldValueInvalid    | spec.other         | not configured        | OBJECT_INVALID
          another manager has a field | 409 | Conflict  | FieldManagerConflict | .spec.port         | conflict with kubectl | CONFLICTING_OWNER
          """)
  void theCauseDecidesTheReason(
      String name,
      int code,
      String status,
      String type,
      String field,
      String text,
      FailureReason reason) {
    ApiAnswer answer = answer(code, status, "rejected", new ApiAnswer.Cause(type, field, text));

    assertThat(failure(WRITE, answer).reason()).isEqualTo(reason);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a write conflict           | 409 | Conflict      | the object has been modified    | ''                   | ''
          the object exists          | 409 | AlreadyExists | already exists                  | ''                   | ''
          a terminating namespace    | 403 | Forbidden     | unable to create new content    | NamespaceTerminating | metadata.namespace
          another UID                | 422 | Invalid       | field is immutable              | FieldValueInvalid    | metadata.uid
          a failed test of the patch | 422 | Invalid       | the server rejected our request | ''                   | ''
          """)
  void anOutdatedRequestIsNotAFailure(
      String name, int code, String status, String message, String type, String field) {
    ApiAnswer answer = answer(code, status, message, new ApiAnswer.Cause(type, field, ""));

    assertThat(RejectionRules.classify(WRITE, answer)).isEqualTo(new Rejection.Outdated(message));
  }

  @Test
  void aWebhookCannotDisguiseItsDenialAsAConflict() {
    ApiAnswer answer =
        answer(409, "Conflict", "admission webhook \"a\" denied the request: modified");

    assertThat(failure(WRITE, answer).reason()).isEqualTo(FailureReason.WEBHOOK_DENIED);
  }

  @Test
  void anEvictionThatAPdbBlocksIsNotAFailure() {
    ApiAnswer answer =
        answer(
            429,
            "TooManyRequests",
            "Cannot evict pod.",
            new ApiAnswer.Cause("DisruptionBudget", "", "demo-pdb needs 3 pods"));

    assertThat(RejectionRules.classify(ApiRequest.of(ApiRequest.Verb.DELETE, "Pod"), answer))
        .isEqualTo(new Rejection.EvictionBlocked("Cannot evict pod. demo-pdb needs 3 pods"));
  }

  @Test
  void throttlingKeepsTheRequestedDelay() {
    Optional<Duration> delay = Optional.of(Duration.ofSeconds(7));

    assertThat(failure(WRITE, new ApiAnswer(429, "", List.of(), "busy", delay)).retryAfter())
        .isEqualTo(delay);
    assertThat(failure(WRITE, new ApiAnswer(503, "", List.of(), "down", delay)).retryAfter())
        .isEmpty();
  }

  @Test
  void aPermanentFailureNamesEachFieldOfTheSpecOnceAndNoOtherField() {
    Failure failure =
        failure(WRITE, answer(422, "Invalid", "is invalid", FOREIGN_FIELD, OWN_PORT, OWN_PORT));

    assertThat(failure.kind()).isEqualTo(FailureKind.PERMANENT);
    assertThat(failure.message())
        .containsOnlyOnce("spec.port")
        .contains("70000")
        .doesNotContain("spec.injected");
  }

  @ParameterizedTest
  @ValueSource(ints = {429, 500, 504})
  void aLongMessageIsShortenedToFitIntoTheStatus(int code) {
    assertThat(failure(WRITE, answer(code, "", "x".repeat(5000))).message())
        .hasSizeBetween(1000, 1100);
  }

  private static ApiAnswer answer(
      int code, String status, String message, ApiAnswer.Cause... causes) {
    return new ApiAnswer(code, status, List.of(causes), message, Optional.empty());
  }

  private static Failure failure(ApiRequest request, ApiAnswer answer) {
    Rejection rejection = RejectionRules.classify(request, answer);
    assertThat(rejection).isInstanceOf(Rejection.Failed.class);
    return ((Rejection.Failed) rejection).failure();
  }
}
