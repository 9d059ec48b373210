package io.acko.domain.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.aerospike.info.HostAndPort;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConfLinesTest {
  private static final PodIdentity POD = new PodIdentity("demo-0-1", 3000, Optional.empty());
  private static final ConfLines CONF =
      ConfLines.of(
          """
          file /outside.dat
          mesh-seed-address-port demo-0-1.demo 3002
          mesh-seed-address-port demo-0-10.demo 3003 # a comment
          mesh-seed-address-port demo-0-2.demo
          mesh-seed-address-port demo-0-3.demo port
          # namespace commented {
          namespace test {
            file /a.dat /shadow.dat ignored

            file /b.dat
            file
          }
          logging {
            file /server.log {
          }
          namespace
          namespace cache {
          }
          namespace raw {
            device /dev/a
          """);

  @Test
  void findsTheSeedsAndTheOtherPods() {
    assertThat(CONF.seeds())
        .containsExactly(
            new HostAndPort("demo-0-1.demo", 3002), new HostAndPort("demo-0-10.demo", 3003));
    assertThat(CONF.peersOf(POD)).containsExactly("demo-0-10.demo");
  }

  @Test
  void findsDataFilesAndDevicesButNoLogFile() {
    assertThat(CONF.storedNamespaces())
        .containsExactly(
            new StoredNamespace("test", List.of("/a.dat", "/shadow.dat", "/b.dat")),
            new StoredNamespace("raw", List.of("/dev/a")));
    assertThat(CONF.storedNamespaces().getFirst().firstPath()).isEqualTo("/a.dat");
  }

  @Test
  void podWatchesItsServerOnTheAdminPortIfItHasOne() {
    assertThat(POD.ownServer().text()).isEqualTo("127.0.0.1:3000");
    assertThat(new PodIdentity("a", 3000, Optional.of(3003)).ownServer().port()).isEqualTo(3003);
    assertThat(POD.serverOn("b").text()).isEqualTo("b:3000");
  }

  @Test
  void onlyAFormedClusterHasAKey() {
    assertThat(new InfoReply.Response("A0").clusterKey()).contains("A0");
    assertThat(new InfoReply.Response("0").clusterKey()).isEmpty();
    assertThat(new InfoReply.Response("ERROR::unstable-cluster").clusterKey()).isEmpty();
    assertThat(new InfoReply.Response("a=1").fields()).contains(Responses.fields("a=1"));
    assertThat(new InfoReply.Silence().fields()).isEmpty();
  }
}
