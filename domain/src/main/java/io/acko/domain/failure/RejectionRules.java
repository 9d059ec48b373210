package io.acko.domain.failure;

import io.acko.domain.json.JsonPrinter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Decides what an error of the API server means. The first rule that matches wins:
 *
 * <ol>
 *   <li>The start of the message names the part of the API server that rejected the request.
 *   <li>The answer only asks the operator to read the object again, or to wait.
 *   <li>The fields that the operator sent are invalid in themselves. Only this case is a permanent
 *       failure.
 *   <li>The HTTP status code gives a general reason.
 * </ol>
 *
 * <p>The author of a webhook or an admission policy chooses the code, the causes and the end of the
 * message, but not its start. Such a rejection could therefore look like any other error. For that
 * reason, the start of the message is examined first, and no rule searches the rest of the message.
 */
public final class RejectionRules {
  private static final int MAX_MESSAGE_LENGTH = 1024;
  private static final int MAX_CAUSES = 5;

  /** The start of the message for an update of immutable fields, whatever the answer's wording. */
  private static final String IMMUTABLE = "an immutable field cannot be changed: ";

  /**
   * The prefixes that the API server puts before the message of the component that rejected the
   * request.
   */
  private static final Pattern INTRODUCTION =
      Pattern.compile("^(?:[\\w.]+(?: \"[^\"]*\")? is forbidden: |Internal error occurred: )");

  /** The start of the message for an object that fails the API server's validation. */
  private static final Pattern INVALID = Pattern.compile("[\\w.]+ \"[^\"]*\" is invalid: ");

  private static final List<Wording> WORDINGS =
      List.of(
          wording(FailureReason.WEBHOOK_DENIED, "admission webhook \"[^\"]*\" denied the request"),
          wording(FailureReason.WEBHOOK_DENIED, "(Validating|Mutating)AdmissionPolicy '"),
          wording(FailureReason.WEBHOOK_DENIED, "policy ['\"]\\S+ (with binding \\S+ )?denied"),
          wording(FailureReason.WEBHOOK_UNAVAILABLE, "failed calling webhook"),
          wording(FailureReason.FORBIDDEN, "User \"[^\"]*\" cannot "),
          wording(FailureReason.FORBIDDEN, "cannot set (blockOwnerDeletion|an ownerRef)"),
          wording(FailureReason.QUOTA_EXCEEDED, "exceeded quota"),
          wording(FailureReason.QUOTA_REQUIRES_RESOURCES, "failed quota: \\S+ must specify"),
          wording(FailureReason.LIMIT_RANGE_VIOLATED, "\\[?(minimum|maximum) \\S+ usage per"),
          wording(FailureReason.LIMIT_RANGE_VIOLATED, "\\[?\\S+ max limit to request ratio per"),
          wording(FailureReason.POD_SECURITY_VIOLATED, "violates PodSecurity"),
          wording(FailureReason.REFERENCE_NOT_FOUND, "error looking up service account"),
          wording(FailureReason.REFERENCE_NOT_FOUND, "no PriorityClass with name"),
          wording(FailureReason.REFERENCE_NOT_FOUND, "pod rejected: RuntimeClass \\S+ not found"),
          wording(FailureReason.VOLUME_NOT_EXPANDABLE, "only dynamically provisioned pvc can be"),
          wording(FailureReason.SERVICE_RANGE_FULL, "failed to allocate a (nodePort|serviceIP)"),
          wording(FailureReason.REQUEST_TOO_LARGE, "etcdserver: request is too large"),
          wording(
              FailureReason.REQUEST_TOO_LARGE, "rpc error: .{0,50}trying to send message larger"));

  /**
   * Matches the errors for a request that cannot be decoded. The request itself is then at fault,
   * because the API server decodes a request before any admission plugin can change it.
   */
  private static final Pattern UNDECODABLE =
      Pattern.compile(
          "failed to create typed patch object|failed to convert new object"
              + "|\\w+ in version \"\\w+\" cannot be handled as");

  /**
   * The kinds whose validity follows from their own fields. PVCs are not listed, because their
   * validity also depends on their volume. Custom resources are not listed, because their validity
   * depends on the installed CRD.
   */
  private static final Set<String> SELF_CONTAINED_KINDS =
      Set.of(
          "StatefulSet",
          "Pod",
          "Job",
          "Service",
          "ConfigMap",
          "PodDisruptionBudget",
          "NetworkPolicy");

  private RejectionRules() {}

  /** Returns what the answer to a request means. */
  public static Rejection classify(ApiRequest request, ApiAnswer answer) {
    return recognize(answer.message())
        .map(reason -> failed(reason, answer.message()))
        .or(() -> waiting(answer))
        .or(() -> invalidInItself(request, answer))
        .or(() -> immutable(answer))
        .orElseGet(() -> byCode(answer));
  }

  /**
   * Returns the reason that the start of a message identifies; empty if the start is not
   * recognized. This also works for an error that a Kubernetes controller quotes in an event, where
   * the code is not known.
   */
  public static Optional<FailureReason> recognize(String message) {
    String words = INTRODUCTION.matcher(message).replaceFirst("");
    return WORDINGS.stream()
        .filter(wording -> wording.start().matcher(words).lookingAt())
        .map(Wording::reason)
        .findFirst();
  }

  /**
   * Returns the reason for an error that a Kubernetes controller quotes in an event. The event has
   * neither the request nor the status code, so the reason is never a permanent one.
   */
  public static FailureReason classifyQuoted(String message) {
    return recognize(message).orElseGet(() -> generalReasonOfQuoted(message));
  }

  private static FailureReason generalReasonOfQuoted(String message) {
    if (message.startsWith("Internal error occurred: ")) {
      return FailureReason.API_SERVER_ERROR;
    }
    return INVALID.matcher(message).lookingAt()
        ? FailureReason.OBJECT_INVALID
        : FailureReason.UNRECOGNIZED_REJECTION;
  }

  /** Returns whether the API server refused to change an immutable field. */
  public static boolean isImmutableFieldError(Failure failure) {
    return failure.reason() == FailureReason.OBJECT_INVALID
        && failure.message().startsWith(IMMUTABLE);
  }

  private static Optional<Rejection> waiting(ApiAnswer answer) {
    if (answer.hasCause("DisruptionBudget")) {
      return Optional.of(
          new Rejection.EvictionBlocked(shortened(answer.message() + " " + list(answer.causes()))));
    }
    boolean outdated =
        (answer.code() == 409 && !answer.hasCause("FieldManagerConflict"))
            || answer.hasCause("NamespaceTerminating")
            || isFailedPrecondition(answer);
    return outdated
        ? Optional.of(new Rejection.Outdated(shortened(answer.message())))
        : Optional.empty();
  }

  /**
   * Recognizes two failed preconditions that the API server reports as an invalid object. A UID
   * that does not match is reported as a change of an immutable field. A failed test of a JSON
   * Patch is reported without any detail.
   */
  private static boolean isFailedPrecondition(ApiAnswer answer) {
    return isInvalid(answer)
        && (answer.causes().stream().anyMatch(cause -> cause.field().equals("metadata.uid"))
            || answer.message().startsWith("the server rejected our request"));
  }

  private static Optional<Rejection> invalidInItself(ApiRequest request, ApiAnswer answer) {
    if (request.verb() != ApiRequest.Verb.WRITE || !SELF_CONTAINED_KINDS.contains(request.kind())) {
      return Optional.empty();
    }
    if (UNDECODABLE.matcher(answer.message()).lookingAt()) {
      return Optional.of(failed(FailureReason.REJECTED_BY_API_SERVER, answer.message()));
    }
    SentFields sent = new SentFields(request.body());
    List<ApiAnswer.Cause> own = answer.causes().stream().filter(sent::explain).toList();
    return isInvalid(answer) && !own.isEmpty()
        ? Optional.of(failed(FailureReason.REJECTED_BY_API_SERVER, list(own)))
        : Optional.empty();
  }

  /** The quoted value is left out, because PVC templates alone can fill the whole message. */
  private static Optional<Rejection> immutable(ApiAnswer answer) {
    String fields =
        answer.causes().stream()
            .filter(ApiAnswer.Cause::isAboutImmutableField)
            .map(cause -> cause.field().equals("spec") ? cause.text() : cause.field())
            .distinct()
            .collect(Collectors.joining(", "));
    return isInvalid(answer) && !fields.isEmpty()
        ? Optional.of(failed(FailureReason.OBJECT_INVALID, IMMUTABLE + fields))
        : Optional.empty();
  }

  private static Rejection byCode(ApiAnswer answer) {
    String message = answer.message();
    return switch (answer.code()) {
      case 401 -> failed(FailureReason.UNAUTHORIZED, message);
      case 404 -> failed(FailureReason.NOT_FOUND, message);
      case 408, 504 ->
          new Rejection.Failed(new Failure.NoResponse(FailureReason.TIMEOUT, shortened(message)));
      case 409 -> failed(FailureReason.CONFLICTING_OWNER, message);
      case 413 -> failed(FailureReason.REQUEST_TOO_LARGE, message);
      case 429 ->
          new Rejection.Failed(new Failure.Throttled(shortened(message), answer.retryAfter()));
      default -> failed(generalReason(answer), message);
    };
  }

  private static FailureReason generalReason(ApiAnswer answer) {
    if (answer.code() >= 500) {
      return FailureReason.API_SERVER_ERROR;
    }
    if (!isInvalid(answer)) {
      return FailureReason.UNRECOGNIZED_REJECTION;
    }
    // An IPv6-only Kubernetes cluster rejects an IPv4 Service before any pod exists.
    boolean lacksIpv4 =
        answer.causes().stream()
            .anyMatch(
                cause ->
                    cause.field().startsWith("spec.ipFamilies")
                        && cause.message().contains("not configured"));
    return lacksIpv4 ? FailureReason.IPV4_NOT_CONFIGURED : FailureReason.OBJECT_INVALID;
  }

  private static boolean isInvalid(ApiAnswer answer) {
    return answer.code() == 422 && answer.reason().equals("Invalid");
  }

  private static Rejection failed(FailureReason reason, String message) {
    return new Rejection.Failed(new Failure.Rejected(reason, shortened(message)));
  }

  private static String list(List<ApiAnswer.Cause> causes) {
    return causes.stream()
        .distinct()
        .limit(MAX_CAUSES)
        .map(ApiAnswer.Cause::text)
        .collect(Collectors.joining(" | "));
  }

  private static String shortened(String message) {
    return JsonPrinter.abbreviate(message, MAX_MESSAGE_LENGTH);
  }

  private static Wording wording(FailureReason reason, String start) {
    return new Wording(reason, Pattern.compile(start));
  }

  private record Wording(FailureReason reason, Pattern start) {}
}
