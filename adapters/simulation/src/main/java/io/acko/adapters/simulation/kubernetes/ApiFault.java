package io.acko.adapters.simulation.kubernetes;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A fault injected into one API call.
 *
 * @param response the response that the caller receives
 * @param applied whether the write takes effect despite the error
 */
public record ApiFault(WriteResponse response, boolean applied) {

  public static ApiFault serverError() {
    return new ApiFault(
        WriteResponse.Rejected.because(500, "InternalError", "etcdserver: request timed out"),
        /* applied= */ false);
  }

  public static ApiFault unavailable() {
    return new ApiFault(
        WriteResponse.Rejected.because(503, "ServiceUnavailable", "injected"),
        /* applied= */ false);
  }

  public static ApiFault throttled(Duration retryAfter) {
    return new ApiFault(
        new WriteResponse.Rejected(
            429, "TooManyRequests", List.of(), "429 injected", Optional.of(retryAfter)),
        /* applied= */ false);
  }

  public static ApiFault gatewayTimeout() {
    return new ApiFault(
        WriteResponse.Rejected.because(504, "Timeout", "injected"), /* applied= */ false);
  }

  public static ApiFault reset() {
    return new ApiFault(
        new WriteResponse.NoResponse("connection reset by peer"), /* applied= */ false);
  }

  /** Missing RBAC permissions. */
  public static ApiFault forbidden() {
    return new ApiFault(
        WriteResponse.Rejected.because(
            403, "Forbidden", "User \"operator\" cannot write this resource: injected"),
        /* applied= */ false);
  }

  /** The CRD is not served, for example while it is being replaced. */
  public static ApiFault crdNotServed() {
    return new ApiFault(
        WriteResponse.Rejected.because(
            404, "NotFound", "the server could not find the requested resource"),
        /* applied= */ false);
  }

  public static ApiFault webhookDown() {
    return new ApiFault(
        WriteResponse.Rejected.because(500, "InternalError", "failed calling webhook"),
        /* applied= */ false);
  }

  public static ApiFault timeout() {
    return new ApiFault(new WriteResponse.NoResponse("request timed out"), /* applied= */ false);
  }

  public static ApiFault conflict() {
    return new ApiFault(
        WriteResponse.Rejected.because(409, "Conflict", "injected"), /* applied= */ false);
  }

  /** Returns the same error for a write that does take effect. */
  public ApiFault butApplied() {
    return new ApiFault(response, /* applied= */ true);
  }
}
