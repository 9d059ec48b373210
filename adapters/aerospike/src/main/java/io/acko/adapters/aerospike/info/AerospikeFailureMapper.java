package io.acko.adapters.aerospike.info;

import com.aerospike.client.AerospikeException;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.observation.AerospikeEndpoint;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;

/** Converts an exception to the reason why an Aerospike node's state is unknown. */
final class AerospikeFailureMapper {

  private static final int MAX_LENGTH = 200;

  private AerospikeFailureMapper() {}

  static String why(Throwable thrown, Duration timeout) {
    return switch (innermost(thrown)) {
      case ConnectionClosedException _ -> AerospikeEndpoint.CONNECTION_CLOSED;
      case InvalidResponseException unusable -> text(unusable);
      case SocketTimeoutException _, CancellationException _ -> AerospikeEndpoint.timeout(timeout);
      case ConnectException _ -> AerospikeEndpoint.CONNECTION_REFUSED;
      case UnknownHostException unknown -> "unknown host " + text(unknown);
      case NoRouteToHostException _ -> "no route to host";
      case InterruptedException _ -> "interrupted";
      case AerospikeException answer -> "error response: " + text(answer);
      case Throwable other -> "invalid response: " + text(other);
    };
  }

  /** Unwraps the exceptions of the Aerospike client and the executor, which may be nested. */
  private static Throwable innermost(Throwable thrown) {
    Throwable cause = thrown.getCause();
    boolean wrapper = thrown instanceof ExecutionException || thrown instanceof AerospikeException;
    return wrapper && cause != null ? innermost(cause) : thrown;
  }

  private static String text(Throwable thrown) {
    String message = thrown.getMessage();
    return message == null
        ? thrown.getClass().getSimpleName()
        : JsonPrinter.abbreviate(message, MAX_LENGTH);
  }
}
