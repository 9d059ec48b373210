package io.acko.adapters.crd.yaml;

import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.ConstructNode;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.constructor.StandardConstructor;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.parser.Parser;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.representer.StandardRepresenter;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/** Reads YAML or JSON and writes YAML. */
public final class YamlCodec {
  /**
   * Replaces tabs during output, because the library does not use block style for strings with
   * tabs.
   */
  private static final String TAB_PLACEHOLDER = "\uE000";

  /**
   * Matches invisible characters. A string that contains them gets double quotes: the CLI prints
   * them as escapes, and YAML reads escapes only between double quotes.
   */
  private static final Pattern INVISIBLE =
      Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}&&[^\\n\\t]]");

  /**
   * Matches a byte order mark at the start of a document. Files that were joined have one in each
   * part, and kubectl skips them all. The library would skip only the first.
   */
  private static final Pattern BYTE_ORDER_MARK =
      Pattern.compile("(?m)(\\A|(?:^|\\G)---.*\\R|}\\R?(?=\uFEFF\\{))\uFEFF+");

  /** How many characters of a misplaced string an error message quotes. */
  private static final int MAX_QUOTED = 80;

  private static final List<String> FIRST = List.of("apiVersion", "kind", "metadata");

  private YamlCodec() {}

  /**
   * Reads all objects. Expands merge keys and {@code List} kinds, and skips empty documents.
   *
   * @param file the file name for error messages
   * @param text YAML documents, or JSON objects in a row; see {@link InputText}
   */
  public static List<ParsedResource> read(String file, String text) throws InvalidYamlException {
    String yaml = text.contains("\uFEFF") ? BYTE_ORDER_MARK.matcher(text).replaceAll("$1") : text;
    List<ParsedResource> found = new ArrayList<>();
    InputLimits limits = new InputLimits();
    try {
      if (yaml.stripLeading().startsWith("{")) {
        JsonStream json = JsonStream.read(yaml, limits);
        for (Document object : json.objects()) {
          add(file, object.value(), object.lines(), found);
        }
        yaml = json.rest();
      }
      addYaml(file, yaml, limits, found);
    } catch (InputLimits.Exceeded e) {
      throw new InvalidYamlException(file + ":" + e.line + ": " + e.getMessage());
    }
    return found;
  }

  private static void addYaml(
      String file, String text, InputLimits limits, List<ParsedResource> found)
      throws InvalidYamlException {
    LoadSettings settings =
        LoadSettings.builder()
            .setLabel(file)
            .setSchema(new KubectlScalars())
            .setAllowNonScalarKeys(true) // Reported later as an unknown field, with its line.
            // InputText and InputLimits replace the limits of the library.
            .setCodePointLimit(Integer.MAX_VALUE)
            .setMaxAliasesForCollections(Integer.MAX_VALUE)
            // With a smaller buffer, the time for a long string grows with the square of its
            // length.
            .setBufferSize(text.length() + 1)
            .build();
    try {
      Parser parser = new ParserImpl(settings, new StreamReader(settings, text));
      Composer documents = new Composer(settings, new LimitedParser(parser, limits));
      while (documents.hasNext()) {
        Node document = documents.next();
        MergeKeys.expand(file, document);
        // A constructor retains its objects, so each document gets a new one.
        Object plain = new KubectlTags(settings).constructSingleDocument(Optional.of(document));
        add(file, JsonConverter.read(plain), LineIndex.of(document), found);
      }
    } catch (MarkedYamlEngineException e) {
      throw new InvalidYamlException(YamlErrorExplainer.message(file, text, e));
    } catch (ReaderException e) {
      throw new InvalidYamlException(YamlErrorExplainer.message(file, text, e));
    } catch (YamlEngineException e) {
      throw new InvalidYamlException(
          file
              + ": "
              + (e.getCause() instanceof IllegalArgumentException
                  ? "a value does not match its '!!' type tag; remove the tag"
                  : e.getMessage()));
    }
  }

  private static void add(String file, JsonValue value, LineIndex lines, List<ParsedResource> found)
      throws InvalidYamlException {
    if (value.isEmpty()) {
      return;
    }
    if (!(value instanceof JsonObject object)) {
      throw new InvalidYamlException(
          file
              + ":"
              + lines.of("")
              + ": the document is not an object but "
              + value.asText().map(YamlCodec::describe).orElse("a list")
              + "; start it with apiVersion, kind and metadata");
    }
    String kind = object.text("kind").orElse("");
    boolean hasItems = object.get("items").filter(JsonArray.class::isInstance).isPresent();
    if (kind.equals("List") && !hasItems) {
      throw new InvalidYamlException(
          file
              + ":"
              + lines.of("items")
              + ": the List has no list of items; put its objects under items, each after a dash");
    }
    if (kind.endsWith("List") && hasItems) {
      List<JsonValue> items = object.list("items").items();
      for (int i = 0; i < items.size(); i++) {
        add(file, items.get(i), lines.below("items[" + i + "]"), found);
      }
    } else {
      found.add(new ParsedResource(file, object, lines));
    }
  }

  private static String describe(String text) {
    return "the string '"
        + (text.length() > MAX_QUOTED ? text.substring(0, MAX_QUOTED) + "..." : text)
        + "'";
  }

  /** Writes one document, starting with {@code ---}, apiVersion, kind and metadata. */
  public static String write(JsonObject object) {
    Map<String, @Nullable Object> plain = JsonConverter.toJava(object);
    Map<String, @Nullable Object> ordered = new LinkedHashMap<>();
    FIRST.stream().filter(plain::containsKey).forEach(name -> ordered.put(name, plain.get(name)));
    plain.forEach(ordered::putIfAbsent);
    DumpSettings settings =
        DumpSettings.builder()
            .setSchema(new KubectlScalars())
            .setDefaultFlowStyle(FlowStyle.BLOCK)
            .setDefaultScalarStyle(ScalarStyle.PLAIN)
            .setMultiLineFlow(false)
            .setWidth(Integer.MAX_VALUE)
            .build();
    String text = new Dump(settings, new BlockText(settings)).dumpToString(ordered);
    return "---\n" + text.replace(TAB_PLACEHOLDER, "\t");
  }

  /** Ignores an unknown tag, such as {@code !!timestamp}, as kubectl does. */
  private static final class KubectlTags extends StandardConstructor {
    KubectlTags(LoadSettings settings) {
      super(settings);
    }

    @Override
    protected Optional<ConstructNode> findConstructorFor(Node node) {
      Tag plain =
          switch (node.getNodeType()) {
            case MAPPING -> Tag.MAP;
            case SEQUENCE -> Tag.SEQ;
            case SCALAR, ANCHOR -> Tag.STR;
          };
      return super.findConstructorFor(node)
          .or(() -> Optional.ofNullable(tagConstructors.get(plain)));
    }
  }

  /** Writes multi-line strings in block style, so that files in a ConfigMap are readable. */
  private static final class BlockText extends StandardRepresenter {
    BlockText(DumpSettings settings) {
      super(settings);
    }

    @Override
    protected Node representScalar(Tag tag, String value, ScalarStyle style) {
      if (INVISIBLE.matcher(value).find()) {
        return super.representScalar(tag, value, ScalarStyle.DOUBLE_QUOTED);
      }
      boolean block =
          tag.equals(Tag.STR) && value.contains("\n") && !value.contains(TAB_PLACEHOLDER);
      return block
          ? super.representScalar(tag, value.replace("\t", TAB_PLACEHOLDER), ScalarStyle.LITERAL)
          : super.representScalar(tag, value, style);
    }
  }
}
