package io.acko.domain.pod.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.observation.StartupFiles;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StartSettingsTest {
  private static final ClusterSettings.Pod POD =
      new ClusterSettings.Pod("a", /* isUnfilled= */ false, "");

  private static String apply(String conf, String annotation, Map<String, String> configMap) {
    return StartSettings.of(
            key -> Optional.ofNullable(configMap.get(key)), POD, annotation, "5eed\n")
        .applyTo(conf);
  }

  @Test
  void settingsOfAnotherFileDoNotApply() {
    String conf = "service {\n\tmin-cluster-size 2\n}\n";

    assertThat(apply(conf, "file 0ld\nservice proto-fd-max 1\n", Map.of())).isEqualTo(conf);
    assertThat(apply(conf, "", Map.of())).isEqualTo(conf);
  }

  @Test
  void appliedSettingsReplaceTheLinesOfTheirOwnSection() {
    String conf =
        """
        # service {
        }
        {

        logging {
        \tfile /log {
        \t\tcontext any info
        \t}
        \tconsole { # comment
        \t\tcontext any info
        \t}
        }
        namespace x {
        \tset s {
        \t\tdefault-ttl 2
        \t}
        \tdefault-ttl 1
        }
        namespace y {
        \tgeo2dsphere-within {
        \t\tmax-cells 1
        \t}
        }
        """;
    String annotation =
        """
        file 5eed
        logging/1 context any=warning,hb=debug
        namespace/x default-ttl a=1,b
        namespace/x file /etc/passwd
        namespace/x/geo2dsphere-within max-cells 9
        namespace/y/geo2dsphere-within max-cells 8
        """;

    assertThat(apply(conf, annotation, Map.of()))
        .isEqualTo(
            """
            # service {
            }
            {

            logging {
            \tfile /log {
            \t\tcontext any info
            \t}
            \tconsole { # comment
            \t\tcontext any warning
            \t\tcontext hb debug
            \t}
            }
            namespace x {
            \tdefault-ttl a=1,b
            \tset s {
            \t\tdefault-ttl 2
            \t}
            \tgeo2dsphere-within {
            \t\tmax-cells 9
            \t}
            }
            namespace y {
            \tgeo2dsphere-within {
            \t\tmax-cells 8
            \t}
            }
            """);
  }

  @Test
  void repeatedSectionGetsTheNewLineOnce() {
    assertThat(apply("service {\n}\nservice {\n\tx 1\n}\n", "file 5eed\nservice x 2\n", Map.of()))
        .isEqualTo("service {\n\tx 2\n}\nservice {\n}\n");
  }

  @Test
  void configMapGivesTheClusterSettingsAndTheDefaults() {
    Map<String, String> configMap =
        Map.of(
            "aerospike.conf",
            "namespace x {\n\treplication-factor 3\n}\n",
            StartupFiles.MIN_CLUSTER_SIZE,
            "4",
            StartupFiles.COMMIT_ALL_NAMESPACES,
            "x\ny\n",
            StartupFiles.BY_TIME_NAMESPACES,
            "y\n");

    assertThat(
            apply(
                "service {\n}\nnamespace x {\n}\nnamespace y {\n}\n",
                "file 5eed\nnamespace/x write-commit-level-override off\n",
                configMap))
        .isEqualTo(
            """
            service {
            \tmin-cluster-size 4
            }
            namespace x {
            \twrite-commit-level-override off
            \treplication-factor 3
            }
            namespace y {
            \twrite-commit-level-override all
            \tconflict-resolution-policy last-update-time
            }
            """);
  }

  @Test
  void minimumThatTheConfigMapLacksIsRemoved() {
    assertThat(apply("service {\n\tmin-cluster-size 2\n}\n", "", Map.of("aerospike.conf", "")))
        .isEqualTo("service {\n}\n");
  }

  @Test
  void marksOnlyTheEmptiedNamespaces() {
    String namespace = "namespace %s {\n\tstorage-engine device {\n%s\t}\n}\n";
    String other = namespace.formatted("y", "");

    assertThat(StartSettings.markEmptied(namespace.formatted("x", "") + other, List.of("x")))
        .isEqualTo(namespace.formatted("x", "\t\tdefrag-startup-minimum 1\n") + other);
  }
}
