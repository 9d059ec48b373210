package io.acko.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.properties.HasName;
import com.tngtech.archunit.lang.ArchRule;
import java.io.File;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Each library is used only by the adapters that need it. */
class LibrariesTest {
  /** The webhook builds its responses from these fabric8 models. They do no I/O. */
  private static final DescribedPredicate<HasName> ADMISSION_MODELS =
      nameMatching("io\\.fabric8\\.kubernetes\\.api\\.model\\.(admission\\.v1\\.|Status).*");

  /** A library, its package prefixes and the packages that may use it. */
  private enum Library {
    KUBERNETES_CLIENT(
        "Kubernetes client",
        List.of("io.fabric8", "okhttp3"),
        List.of("adapters.crd", "adapters.kubernetes")),
    AEROSPIKE_CLIENT("Aerospike client", List.of("com.aerospike"), List.of("adapters.aerospike")),
    HTTP_SERVER(
        "HTTP server",
        List.of(
            "com.sun.net.httpserver",
            "io.prometheus.metrics.exporter",
            "org.eclipse.jetty",
            "io.helidon",
            "io.vertx",
            "io.netty"),
        List.of("adapters.webhook", "adapters.observability", "adapters.statuspage"));

    private final String text;
    private final List<String> packages;
    private final List<String> places;

    Library(String text, List<String> packages, List<String> places) {
      this.text = text;
      this.packages = packages;
      this.places = places;
    }

    ArchRule isConfined(Layout layout) {
      return noClasses()
          .that()
          .resideInAPackage(layout.root() + "..")
          .and()
          .resideOutsideOfPackages(below(places, layout.root() + "."))
          .should()
          .dependOnClassesThat(resideInAnyPackage(below(packages, "")).and(not(ADMISSION_MODELS)))
          .as("the " + text + " is used in " + places + " only");
    }

    boolean isUsedBy(JavaClass type) {
      return type.getDirectDependenciesFromSelf().stream()
          .map(dependency -> dependency.getTargetClass().getPackageName())
          .anyMatch(name -> packages.stream().anyMatch(own -> (name + ".").startsWith(own + ".")));
    }

    private static String[] below(List<String> packages, String prefix) {
      return packages.stream().map(name -> prefix + name + "..").toArray(String[]::new);
    }
  }

  @Test
  void theKubernetesClientStaysInItsAdapters() {
    RuleCheck rule = RuleCheck.of(Library.KUBERNETES_CLIENT::isConfined);
    rule.holds();
    rule.isBrokenBy("libraries", "adapters.webhook.ReadsPods", "adapters.simulation.ReadsPods");
    rule.failsWithoutClasses();
  }

  @Test
  void theAerospikeClientStaysInItsAdapter() {
    RuleCheck rule = RuleCheck.of(Library.AEROSPIKE_CLIENT::isConfined);
    rule.holds();
    rule.isBrokenBy("libraries", "adapters.kubernetes.AsksTheServer");
    rule.failsWithoutClasses();
  }

  @Test
  void onlyServingAdaptersUseAnHttpServer() {
    RuleCheck rule = RuleCheck.of(Library.HTTP_SERVER::isConfined);
    rule.holds();
    rule.isBrokenBy("libraries", "adapters.kubernetes.ServesHttp");
    rule.failsWithoutClasses();
  }

  @Test
  void everyListedLibraryIsInUse() {
    Set<String> unused =
        Arrays.stream(Library.values())
            .filter(library -> Bytecode.production().stream().noneMatch(library::isUsedBy))
            .map(library -> library.text)
            .collect(Collectors.toSet());
    assertThat(unused).isEmpty();
  }

  /** Only this transport detects a connection that died silently. */
  @Test
  void okhttpIsTheOnlyTransport() {
    String root = BuildModule.read(BuildModule.ROOT.resolve("pom.xml"));
    assertThat(root)
        .contains(
            "<exclude>io.fabric8:kubernetes-httpclient-vertx*</exclude>",
            "<exclude>io.fabric8:kubernetes-httpclient-jdk</exclude>");
    assertThat(transports(System.getProperty("java.class.path")))
        .containsExactly("kubernetes-httpclient-okhttp");
    assertThat(
            transports("/x/kubernetes-httpclient-vertx-5-8.0.0.jar:/x/kubernetes-client-8.0.0.jar"))
        .containsExactly("kubernetes-httpclient-vertx-5");
  }

  private static List<String> transports(String classPath) {
    return Arrays.stream(classPath.split(Pattern.quote(File.pathSeparator)))
        .map(entry -> entry.replaceAll(".*/", ""))
        .filter(entry -> entry.startsWith("kubernetes-httpclient-"))
        .map(entry -> entry.replaceAll("-\\d+\\.\\d.*", ""))
        .toList();
  }
}
