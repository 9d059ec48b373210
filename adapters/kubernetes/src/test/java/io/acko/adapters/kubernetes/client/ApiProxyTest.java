package io.acko.adapters.kubernetes.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.Map;
import java.util.Optional;
import okhttp3.HttpUrl;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiProxyTest {
  private static final HttpUrl SERVER = HttpUrl.get("https://api.corp.example");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          api.corp.example  | ''                                      | false
          api.corp.example  | a,,*                                    | true
          api.corp.example  | a, *.CORP.example                       | true
          api.corp.example  | .corp.example                           | true
          api.corp.example  | corp.example                            | true
          corp.example      | corp.example                            | true
          corp.example      | .corp.example,*.corp.example            | false
          mycorp.example    | corp.example,*corp.example              | false
          corp.example      | corp.example:443                        | true
          corp.example:6443 | corp.example:443                        | false
          corp.example      | 0.0.0.0/0                               | false
          10.96.0.1         | ::1,10.96.0.1                           | true
          10.96.0.1         | 10.96.0.1:443                           | true
          10.111.255.255    | 10.96.0.0/12                            | true
          10.112.0.0        | 10.96.0.0/12                            | false
          10.96.0.1         | 10.*,.0.1,10.96.0.1/33,::/0,999.0.0.0/8 | false
          [fd00::1]         | fd00:0::1                               | true
          [fd00::1]         | [fd00::1]:443                           | true
          [fd00::1]         | fc00::/7                                | true
          [fd00::1]         | fd00::2                                 | false
          localhost         | ''                                      | true
          127.0.0.2         | ''                                      | true
          [::1]             | ''                                      | true
          """)
  void decidesWhetherToConnectDirectly(String host, String exceptions, boolean isDirect) {
    var environment = Map.of("HTTPS_PROXY", "gate", "no_proxy", exceptions);

    assertThat(
            ApiProxy.select(HttpUrl.get("https://" + host), Optional.empty(), environment)
                .isEmpty())
        .isEqualTo(isDirect);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          http://gate          | HTTP proxy gate:80
          gate:3128            | HTTP proxy gate:3128
          me:s3cret@my_gate:1/ | HTTP proxy my_gate:1
          socks5://gate        | SOCKS proxy gate:1080
          socks5h://gate:80    | SOCKS proxy gate:80
          """)
  void readsTheUpperCaseVariableFirst(String value, String expected) {
    assertThat(selected(Map.of("HTTPS_PROXY", value, "https_proxy", "other")))
        .contains("the " + expected + " from HTTPS_PROXY");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          https://me:s3cret@gate  | kubectl proxy
          socks5://me:s3cret@gate | kubectl proxy
          http://s3cret:1/2@gate  | percent-encode
          ftp://me:s3cret@gate    | must have the form
          """)
  void refusesAProxyOnlyIfItWouldBeUsed(String value, String advice) {
    assertThatIllegalStateException()
        .isThrownBy(() -> selected(Map.of("HTTPS_PROXY", "", "https_proxy", value)))
        .withMessageContainingAll("https_proxy", advice)
        .withMessageNotContaining("s3cret");
    assertThat(selected(Map.of("https_proxy", value, "NO_PROXY", "*"))).isEmpty();
  }

  @Test
  void ignoresTheVariablesOfOtherSchemes() {
    assertThat(selected(Map.of("HTTP_PROXY", "gate", "ALL_PROXY", "gate"))).isEmpty();
  }

  @Test
  void proxyUrlOverridesTheVariables() {
    assertThat(ApiProxy.select(SERVER, Optional.of("http://gate"), Map.of("NO_PROXY", "*")))
        .isPresent();
  }

  private static Optional<String> selected(Map<String, String> environment) {
    return ApiProxy.select(SERVER, Optional.empty(), environment).map(ApiProxy::toString);
  }
}
