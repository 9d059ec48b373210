package io.acko.domain.observation;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.failure.ApiAnswer;
import io.acko.domain.failure.ApiRequest;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodAdmissionTest {

  /** The API server checks the name only after admission, so AlreadyExists means admitted. */
  @ParameterizedTest(name = "{0} {1}: {4}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          409 | AlreadyExists   | ''                   | pods "x" already exists                  | Admitted
          409 | AlreadyExists   | ''                   | admission webhook "a" denied the request | Refused
          403 | Forbidden       | ''                   | pods "x" is forbidden: exceeded quota    | Refused
          422 | Invalid         | ''                   | Pod "x" is invalid                       | Refused
          500 | InternalError   | ''                   | failed calling webhook "a"               | Refused
          409 | Conflict        | ''                   | the quota has been modified              | Unknown
          403 | Forbidden       | NamespaceTerminating | the namespace is being terminated        | Unknown
          401 | Unauthorized    | ''                   | Unauthorized                             | Unknown
          429 | TooManyRequests | ''                   | try again later                          | Unknown
          429 | TooManyRequests | DisruptionBudget     | cannot evict                             | Unknown
          500 | InternalError   | ''                   | etcdserver: leader changed               | Unknown
          504 | Timeout         | ''                   | the request timed out                    | Unknown
          """)
  void interpretsTheErrorOfADryRun(
      int code, String status, String cause, String message, String expected) {
    ApiAnswer answer =
        new ApiAnswer(
            code, status, List.of(new ApiAnswer.Cause(cause, "", "")), message, Optional.empty());

    PodAdmission admission = PodAdmission.of(ApiRequest.of(ApiRequest.Verb.WRITE, "Pod"), answer);

    assertThat(admission.getClass().getSimpleName()).isEqualTo(expected);
  }
}
