package io.acko.adapters.crd.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.acko.domain.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class YamlCodecTest {

  @Test
  void readsAllDocumentsAndSkipsEmptyOnes() throws InvalidYamlException {
    List<ParsedResource> found =
        YamlCodec.read("f", "---\nkind: A\n---\n---\n# none\n---\nkind: B\n");
    assertThat(found).extracting(ParsedResource::kind).containsExactly("A", "B");
  }

  @Test
  void reportsLineOfFieldOrNearestAncestor() throws InvalidYamlException {
    ParsedResource given =
        YamlCodec.read("c.yaml", "# a remark\nkind: A\nspec:\n  list:\n    - id: 1\n    - id: 2\n")
            .getFirst();
    assertThat(given.location("spec.list[1].id")).isEqualTo("c.yaml:6");
    assertThat(given.location("spec.list[1].size")).isEqualTo("c.yaml:6");
    assertThat(given.location("spec.other.deep[3].x")).isEqualTo("c.yaml:3");
    assertThat(given.location("")).isEqualTo("c.yaml:2");
  }

  @Test
  void expandsListsAndKeepsLineNumbers() throws InvalidYamlException {
    List<ParsedResource> found =
        YamlCodec.read("f", "kind: List\nitems:\n- kind: A\n- kind: B\n  spec:\n    size: 3\n");
    assertThat(found).extracting(ParsedResource::kind).containsExactly("A", "B");
    assertThat(found.getLast().location("spec.size")).isEqualTo("f:6");
  }

  @Test
  void readsJson() throws InvalidYamlException {
    assertThat(YamlCodec.read("f", "{\"kind\": \"A\", \"n\": 1}").getFirst().object().text("n"))
        .contains("1");
  }

  @Test
  void reportsTheLocationOfErrors() {
    assertThatThrownBy(() -> YamlCodec.read("c.yaml", "kind: A\n  spec: {\n"))
        .isInstanceOf(InvalidYamlException.class)
        .hasMessageStartingWith("c.yaml:2:7: ");
    assertThatThrownBy(() -> YamlCodec.read("c.yaml", "kind: A\nkind: B\n"))
        .isInstanceOf(InvalidYamlException.class)
        .hasMessageContaining("kind");
    assertThatThrownBy(() -> YamlCodec.read("c.yaml", "just words"))
        .isInstanceOf(InvalidYamlException.class)
        .hasMessageContaining("c.yaml:1")
        .hasMessageContaining("just words");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[@, @, @, @]",
        "{<<: @, k: [@, @, @]}",
        "{<<: [@, @, @, @]}",
        "{[@, @, @, @]: x}"
      })
  void rejectsAliasesThatMultiply(String level) {
    StringBuilder text = new StringBuilder("a0: &a0 {k: [1, 2, 3]}\n");
    for (int i = 1; i <= 12; i++) {
      text.append("a%d: &a%d %s\n".formatted(i, i, level.replace("@", "*a" + (i - 1))));
    }

    assertThatThrownBy(() -> YamlCodec.read("c.yaml", text.toString()))
        .hasMessageStartingWith("c.yaml:")
        .hasMessageContaining("the YAML aliases (*name) expand to more than 100000");
  }

  @Test
  void limitsRepeatedStringsAcrossDocuments() throws InvalidYamlException {
    String document = "---\na: &a " + "x".repeat(10_000) + "\nb: [" + "*a, ".repeat(600) + "]\n";

    assertThat(YamlCodec.read("c.yaml", document)).hasSize(1);
    assertThatThrownBy(() -> YamlCodec.read("c.yaml", document + document))
        .hasMessageContaining("aliases");
  }

  @Test
  void doesNotLimitValuesThatAreWrittenOut() throws InvalidYamlException {
    assertThat(YamlCodec.read("c.yaml", "a: &a\n" + "- x\n".repeat(100_001))).hasSize(1);
  }

  @Test
  void rejectsRecursiveAliases() {
    assertThatThrownBy(() -> YamlCodec.read("c.yaml", "&a {x: *a}"))
        .isInstanceOf(InvalidYamlException.class);
  }

  @Test
  void readsThousandsOfSmallAliases() throws InvalidYamlException {
    String text = "a: &a {k: v}\nb:\n" + "- {<<: *a}\n".repeat(5_000);

    assertThat(YamlCodec.read("f", text).getFirst().object().list("b").maps())
        .hasSize(5_000)
        .containsOnly(JsonObject.of("k", "v"));
  }

  /** Each value is the start of a file, in YAML or in JSON. */
  @ParameterizedTest
  @ValueSource(strings = {"{\na: ", "{\n\"a\": "})
  void limitsNestingAndValues(String start) throws InvalidYamlException {
    assertThat(YamlCodec.read("f", start + "[".repeat(63) + "]".repeat(63) + "}")).hasSize(1);
    assertThatThrownBy(() -> YamlCodec.read("f", start + "[".repeat(64) + "]".repeat(64) + "}"))
        .hasMessageStartingWith("f:2: maps and lists are nested too deeply; the limit is 64");
    assertThatThrownBy(() -> YamlCodec.read("f", start + "[" + "1,".repeat(250_000) + "1]}"))
        .hasMessageStartingWith("f:2: the file has more than 250000 keys and values");
  }

  @Test
  void countsTheLevelsOfAnAlias() {
    String text = "a: &a @1]\nb: @*a]".replace("@", "[".repeat(40)).replace("]", "]".repeat(40));

    assertThatThrownBy(() -> YamlCodec.read("f", text))
        .hasMessageStartingWith("f:2: maps and lists are nested too deeply");
  }

  @Test
  void readsJsonObjectsInARowAndThenYaml() throws InvalidYamlException {
    String text =
        "{\"kind\":\"A\"}{\"kind\":\"B\"}\r\n{\n\t\"kind\": \"C\",\n\t\"a.b\": [\n\t1.5]}\n---\nkind: D\n";

    List<ParsedResource> found = YamlCodec.read("f", text);

    assertThat(found)
        .extracting(one -> one.kind() + " " + one.location("kind"))
        .containsExactly("A f:1", "B f:1", "C f:3", "D f:7");
    assertThat(found.get(2).location("a.b[0].missing")).isEqualTo("f:5");
  }

  @Test
  void reportsTheLineOfAnErrorInALaterJsonObject() {
    assertThatThrownBy(() -> YamlCodec.read("f", "{\"a\": 1}\n{\"a\": 1,\n\"a\": 2}"))
        .hasMessageStartingWith("f:3:1: invalid YAML: found duplicate key a");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "@kind: A\n---\n@# remark\nkind: B",
        "@---\r\n@kind: A\r\n---\r\n@---\r\nkind: B",
        "@{\"kind\": \"A\"}\n@{\"kind\": \"B\"}"
      })
  void skipsTheByteOrderMarksOfJoinedFiles(String text) throws InvalidYamlException {
    assertThat(YamlCodec.read("f", text.replace('@', '\uFEFF')))
        .extracting(ParsedResource::kind)
        .containsExactly("A", "B");
  }

  @Test
  void writesKindFirstAndMultilineStringsAsBlocks() throws InvalidYamlException {
    String text =
        "---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndata:\n  f: |\n    one {\n"
            + "    \ttwo \"3\"\n    }\n  m: '3'\n";
    JsonObject object = YamlCodec.read("f", text).getFirst().object();
    assertThat(YamlCodec.write(object)).isEqualTo(text);
    assertThat(text).contains("\n    \ttwo");
  }

  /** The expected values are the output of {@code kubectl label --local -o json}. */
  @Test
  void readsUnquotedValuesAsKubectlDoes() throws InvalidYamlException {
    String written =
        "v: [yes, On, N, oN, True, ~, 0644, -010, 0x1F, 0b11, 1_000, +5, 089, .5, 'yes', 12345e678]";
    String expected =
        "v: [true, true, false, 'oN', true, null, 420, -8, 31, 3, 1000, 5, 89, 0.5, !!str yes, '12345e678']";

    assertThat(YamlCodec.read("f", written).getFirst().object())
        .isEqualTo(YamlCodec.read("f", expected).getFirst().object());
  }

  /** The expected values are the output of {@code kubectl label --local -o json}. */
  @Test
  void readsTagsAsKubectlDoes() throws InvalidYamlException {
    String written = "v: [!!timestamp 2020-01-02, !!binary aGk=, !a 12, !b [1], !c {k: 1}]";
    String expected = "v: ['2020-01-02', hi, '12', [1], {k: 1}]";

    assertThat(YamlCodec.read("f", written).getFirst().object())
        .isEqualTo(YamlCodec.read("f", expected).getFirst().object());
  }

  @Test
  void quotesStringsThatKubectlWouldReadAsAnotherType() throws InvalidYamlException {
    String text = "---\na: 'no'\nb: '0644'\nc: 'True'\nd: 1.5\ne: 4G\n'on': true\n";

    assertThat(YamlCodec.write(YamlCodec.read("f", text).getFirst().object())).isEqualTo(text);
  }
}
