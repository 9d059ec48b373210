package io.acko.adapters.crd.yaml;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.parser.Parser;

/**
 * Passes on the events of a YAML parser, and stops at the first one that exceeds the {@link
 * InputLimits}.
 *
 * <p>An alias counts as everything that its anchor holds. Counting only the aliases would not do:
 * if each anchor refers several times to the previous one, a dozen lines expand to millions of
 * values.
 */
final class LimitedParser implements Parser {
  /** A long string counts as one more value for each time that it has this many characters. */
  private static final int CHARACTERS_PER_VALUE = 100;

  private final Parser parser;
  private final InputLimits limits;
  private final Deque<Extent> open = new ArrayDeque<>();
  private final Map<Anchor, Extent> anchors = new HashMap<>();

  /** The size of a node with its aliases expanded. It grows until the node's end is read. */
  private static final class Extent {
    private int values = 1;
    private int levels = 0;
  }

  LimitedParser(Parser parser, InputLimits limits) {
    this.parser = parser;
    this.limits = limits;
  }

  @Override
  public Event next() {
    Event event = parser.next();
    int line = event.getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
    switch (event) {
      case DocumentStartEvent _ -> anchors.clear();
      case CollectionStartEvent start -> {
        limits.countValue(line);
        open.push(begin(start.getAnchor()));
        InputLimits.requireDepth(open.size(), line);
      }
      case CollectionEndEvent _ -> {
        Extent ended = open.pop();
        ended.levels++;
        addToParent(ended);
      }
      case ScalarEvent scalar -> {
        limits.countValue(line);
        Extent extent = begin(scalar.getAnchor());
        extent.values += scalar.getValue().length() / CHARACTERS_PER_VALUE;
        addToParent(extent);
      }
      case AliasEvent alias -> repeat(alias.getAlias(), line);
      default -> {}
    }
    return event;
  }

  private Extent begin(Optional<Anchor> anchor) {
    Extent extent = new Extent();
    anchor.ifPresent(name -> anchors.put(name, extent));
    return extent;
  }

  private void repeat(Anchor name, int line) {
    Extent extent = anchors.get(name);
    if (extent == null) {
      return; // The library reports an undefined alias.
    }
    if (open.contains(extent)) {
      throw new InputLimits.Exceeded(
          line, "the alias *" + name + " is inside its own anchor; remove the alias");
    }
    InputLimits.requireDepth(open.size() + extent.levels, line);
    limits.countRepeated(extent.values, line);
    addToParent(extent);
  }

  private void addToParent(Extent child) {
    Extent parent = open.peek();
    if (parent != null) {
      parent.values += child.values;
      parent.levels = Math.max(parent.levels, child.levels);
    }
  }

  @Override
  public boolean hasNext() {
    return parser.hasNext();
  }

  @Override
  public boolean checkEvent(Event.ID id) {
    return parser.checkEvent(id);
  }

  @Override
  public Event peekEvent() {
    return parser.peekEvent();
  }
}
