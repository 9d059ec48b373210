package io.acko.adapters.simulation.kubernetes;

import java.time.Duration;
import java.util.Optional;

/**
 * What goes wrong with one call.
 *
 * @param answer what the caller gets instead of the truth
 * @param applied whether the call takes effect although the answer says otherwise
 */
public record ApiFault(WriteResponse answer, boolean applied) {

  public static ApiFault serverError() {
    return new ApiFault(WriteResponse.Rejected.because(500, "InternalError", "injected"), false);
  }

  public static ApiFault unavailable() {
    return new ApiFault(
        WriteResponse.Rejected.because(503, "ServiceUnavailable", "injected"), false);
  }

  public static ApiFault throttled(Duration patience) {
    return new ApiFault(
        new WriteResponse.Rejected(429, "TooManyRequests", "429 injected", Optional.of(patience)),
        false);
  }

  /** Something between caller and API server gave up waiting. */
  public static ApiFault gatewayTimeout() {
    return new ApiFault(WriteResponse.Rejected.because(504, "Timeout", "injected"), false);
  }

  /** The connection ended before the answer came. */
  public static ApiFault reset() {
    return new ApiFault(new WriteResponse.NoResponse("connection reset by peer"), false);
  }

  /** The caller's rights were taken away; never applied, since rights are judged first. */
  public static ApiFault forbidden() {
    return new ApiFault(WriteResponse.Rejected.because(403, "Forbidden", "injected"), false);
  }

  /** The definition of the kind is not served, as while it is being replaced. */
  public static ApiFault undefined() {
    return new ApiFault(
        WriteResponse.Rejected.because(
            404, "NotFound", "the server could not find the requested resource"),
        false);
  }

  /** A webhook that has to be asked does not answer. */
  public static ApiFault webhookDown() {
    return new ApiFault(
        WriteResponse.Rejected.because(500, "InternalError", "failed calling webhook"), false);
  }

  public static ApiFault timeout() {
    return new ApiFault(new WriteResponse.NoResponse("no answer in time"), false);
  }

  public static ApiFault conflict() {
    return new ApiFault(WriteResponse.Rejected.because(409, "Conflict", "injected"), false);
  }

  /** The same answer, but the call takes effect: nobody can tell from the answer. */
  public ApiFault althoughApplied() {
    return new ApiFault(answer, true);
  }
}
