package io.acko.bootstrap.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.acko.adapters.testkit.cluster.RequiredPrograms;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Checks the Maven repository that the build has written, and publishes it to a local portal. */
@Tag("full")
class LibrariesIT {
  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
  private static final Path REPOSITORY = ROOT.resolve("target/libraries");
  private static final Path GROUP = REPOSITORY.resolve("io/acko");
  private static final String VERSION =
      select(ROOT.resolve("pom.xml"), "/project/version").getFirst();
  private static final String BOM = "acko-bom";
  private static final List<String> LIBRARIES =
      select(pom(BOM), "//dependencyManagement//dependency/artifactId");

  @TempDir Path folder;

  @Test
  void bomListsExactlyThePublishedLibraries() throws IOException {
    assertThat(names(GROUP).stream().filter(name -> !name.equals(BOM)))
        .containsExactlyInAnyOrderElementsOf(LIBRARIES)
        .contains("acko-domain", "acko-port-contracts")
        .doesNotContain("acko-adapter-testkit");
    assertThat(select(pom(BOM), "//dependency/version")).containsOnly("${project.version}");
  }

  @Test
  void pomsAreCompleteWithoutAParent() throws IOException {
    for (String artifact : names(GROUP)) {
      Path pom = pom(artifact);
      for (String element :
          List.of(
              "name",
              "description",
              "url",
              "licenses/license/url",
              "developers/developer/name",
              "scm/connection",
              "scm/url")) {
        assertThat(select(pom, "/project/" + element))
            .as("%s of %s", element, artifact)
            .singleElement()
            .asString()
            .isNotBlank();
      }
      assertThat(select(pom, "/project/url | //scm/url"))
          .containsOnly(select(pom(BOM), "/project/url").getFirst());
      assertThat(pom).content().doesNotContain("<parent>", "${repository.url}");
    }
  }

  @Test
  void librariesHaveNoTestJars() throws IOException {
    for (String library : LIBRARIES) {
      assertThat(names(pom(library).getParent()))
          .contains(library + "-" + VERSION + ".jar")
          .allMatch(
              name ->
                  name.matches(
                      ".*" + VERSION + "(\\.pom|(-sources|-javadoc)?\\.jar)(\\.md5|\\.sha1)?"));
    }
  }

  @Test
  void coreNeedsNoOtherLibraryAtRunTime() {
    assertThat(inheritedGroups("acko-domain")).isEmpty();
    assertThat(inheritedGroups("acko-application")).containsExactly("io.acko");
  }

  @Test
  void usersInheritLoggingAndTestLibrariesOnlyWhereTheyAreNeeded() {
    assertThat(inheriting("ch\\.qos\\.logback")).containsExactly("acko-bootstrap");
    assertThat(inheriting("org\\.(junit|assertj).*")).containsExactly("acko-port-contracts");
    assertThat(inheriting("org\\.(awaitility|testcontainers|seleniumhq).*")).isEmpty();
  }

  @Test
  void usersDoNotInheritTheUnusedLibrariesOfTheAerospikeClient() {
    assertThat(inheriting("org\\.(gnu|luaj|mindrot)")).isEmpty();
    assertThat(inheriting("com\\.aerospike"))
        .isNotEmpty()
        .allSatisfy(
            library ->
                assertThat(
                        select(
                            pom(library),
                            "//dependency[groupId = 'com.aerospike']//exclusion/artifactId"))
                    .as(library)
                    .contains("gnu-crypto", "luaj-jse", "jbcrypt"));
  }

  @Test
  void releaseUploadsSignedFilesAndReportsARejection() throws IOException, InterruptedException {
    RequiredPrograms.need("the test of the upload IS SKIPPED", "gpg");
    succeed(
        """
        mkdir -m 700 keys; export GNUPGHOME=$PWD/keys; trap 'gpgconf --kill gpg-agent' EXIT
        gpg --batch --passphrase '' --quick-generate-key test@example.com ed25519
        gpg --armor --export-secret-keys >secret; gpg --export >public
        mkdir -p libraries/io/acko; cp -R '%s'/acko-{bom,application} libraries/io/acko
        echo OWNER/REPO >libraries/placeholder.pom
        """
            .formatted(GROUP));
    HttpServer portal =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    portal.createContext("/", this::respondAsPortal);
    portal.start();
    try {
      String publish =
          "MAVEN_PORTAL_TOKEN=token MAVEN_GPG_KEY=$(cat secret) '%s/.ci/release' publish-libraries http://localhost:%d libraries"
              .formatted(ROOT, portal.getAddress().getPort());

      assertThat(succeed("! " + publish)).contains("-Drepository.url");
      assertThat(folder.resolve("upload")).doesNotExist();

      succeed("find libraries -name '*.pom' -exec sed -i s,OWNER/REPO,me/acko, {} +");
      Files.writeString(
          folder.resolve("status"),
          "{\"deploymentState\": \"FAILED\", \"errors\": \"unknown key\"}");
      assertThat(succeed("! " + publish)).contains("unknown key");

      Files.writeString(folder.resolve("status"), "{\"deploymentState\": \"PUBLISHING\"}");
      succeed(publish);
    } finally {
      portal.stop(0);
    }

    // A ZIP reader skips the multipart framing.
    succeed(
        """
        python3 -m zipfile -e upload bundle
        for file in bundle/io/acko/*/*/*.{pom,jar}; do
          gpgv --keyring ./public "$file.asc" "$file"; test -s "$file.md5"; test -s "$file.sha1"
        done
        """);
    assertThat(names(folder.resolve("bundle/io/acko/acko-bom"))).containsExactly(VERSION);
  }

  private void respondAsPortal(HttpExchange exchange) throws IOException {
    try (exchange) {
      if (!"Bearer token".equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
        exchange.sendResponseHeaders(401, -1);
        return;
      }
      String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
      if (request.startsWith("POST /api/v1/publisher/upload?")) {
        Files.write(folder.resolve("upload"), exchange.getRequestBody().readAllBytes());
        exchange.sendResponseHeaders(201, 0);
        exchange.getResponseBody().write("deployment-1".getBytes(UTF_8));
      } else if (request.equals("POST /api/v1/publisher/status?id=deployment-1")) {
        exchange.sendResponseHeaders(200, 0);
        Files.copy(folder.resolve("status"), exchange.getResponseBody());
      } else {
        exchange.sendResponseHeaders(404, -1);
      }
    }
  }

  /** Returns the output of commands that must succeed. */
  private String succeed(String commands) throws IOException, InterruptedException {
    Shell.Result result = new Shell(folder).run("bash", "-eo", "pipefail", "-c", commands);
    assertThat(result.code()).as("%s: %s", commands, result.out()).isZero();
    return result.out();
  }

  private static List<String> inheriting(String groupPattern) {
    return LIBRARIES.stream()
        .filter(
            library ->
                inheritedGroups(library).stream().anyMatch(group -> group.matches(groupPattern)))
        .toList();
  }

  private static List<String> inheritedGroups(String library) {
    return select(pom(library), "//dependency[not(scope = 'provided')]/groupId");
  }

  private static Path pom(String artifact) {
    return GROUP.resolve(artifact, VERSION, artifact + "-" + VERSION + ".pom");
  }

  private static List<String> names(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }

  private static List<String> select(Path pom, String path) {
    try {
      // Without namespaces, the paths need no prefixes.
      Document document =
          DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(pom.toFile());
      NodeList nodes =
          (NodeList)
              XPathFactory.newInstance()
                  .newXPath()
                  .evaluate(path, document, XPathConstants.NODESET);
      return IntStream.range(0, nodes.getLength())
          .mapToObj(index -> nodes.item(index).getTextContent())
          .toList();
    } catch (IOException
        | ParserConfigurationException
        | SAXException
        | XPathExpressionException unreadable) {
      throw new IllegalStateException(
          "cannot read " + pom + "; build it with -Pfull or -Plibraries", unreadable);
    }
  }
}
