package io.acko.adapters.kubernetes.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

class ApiPathTest {
  private static final List<String> PIECES =
      List.of("", "a", ".", "..", "/", "/status", "%2F", "?watch=1", "#", "&", " ", "\n");

  @Test
  void nameNeverAddressesAnotherResource() {
    for (String first : PIECES) {
      for (String second : PIECES) {
        String name = first + second;
        URI uri = URI.create(ApiPath.collection(name, "v1", "pods").below(name).text());
        assertThat(uri).hasNoQuery().hasNoFragment();
        assertThat(uri.normalize().getPath()).matches("/api/v1/namespaces/[^/]+/pods/[^/]+");
      }
    }
  }
}
