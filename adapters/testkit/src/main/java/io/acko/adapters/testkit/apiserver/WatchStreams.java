package io.acko.adapters.testkit.apiserver;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Delivers watch events in order and with a delay. A watch from a compacted version gets a 410. */
public final class WatchStreams implements StoreChange.Listener {
  private static final Duration BOOKMARKS_EVERY = Duration.ofMinutes(1);
  private static final int KEPT = 400;

  private final SimulationEngine engine;
  private final ObjectStore store;
  private final ObjectSerializer printed;
  private final RandomStream random;
  private final Deque<StoreChange> history = new ArrayDeque<>();
  private final List<Stream> open = new ArrayList<>();

  /** The changes up to this resourceVersion are not in the history. */
  private long forgotten;

  private Duration longestDelay = Duration.ofMillis(80);

  public WatchStreams(SimulationEngine engine, ObjectStore store) {
    this.engine = engine;
    this.store = store;
    this.printed = new ObjectSerializer(store);
    this.random = engine.seed().stream("wire-watches");
    this.forgotten = store.version();
    store.listen(this);
  }

  /** Receives the events of one watch. */
  public interface Sink {
    void event(JsonObject event);

    /** Called when the server closes the watch. */
    void ended();
  }

  /** Sets the maximum delay of subsequent events. */
  public void delayUpTo(Duration longest) {
    longestDelay = longest;
  }

  public Stream open(Request request, Sink sink) {
    RequestTarget target = RequestTarget.of(request.path()).orElseThrow();
    Stream stream = new Stream(target, Selector.of(request), sink);
    long from = request.parameter("resourceVersion").map(Long::parseLong).orElse(0L);
    if (from == 0) {
      // A watch without a version starts with the existing objects.
      store.list(target.resource().kind()).forEach(one -> stream.report("ADDED", printed.of(one)));
    } else if (from < forgotten) {
      stream.gone(from);
      return stream;
    } else {
      history.stream().filter(change -> change.after().version() > from).forEach(stream::changed);
    }
    open.add(stream);
    stream.bookmark();
    return stream;
  }

  /** Closes all watches and discards their pending events. */
  public void drop() {
    List.copyOf(open).forEach(Stream::end);
  }

  /** Closes one of the open watches. */
  public void dropOne(int which) {
    if (!open.isEmpty()) {
      open.get(Math.floorMod(which, open.size())).end();
    }
  }

  /** Discards the history, like an etcd compaction. */
  public void compact() {
    forgotten = store.version();
    history.clear();
  }

  @Override
  public void changed(StoreChange change) {
    history.addLast(change);
    if (history.size() > KEPT) {
      forgotten = history.removeFirst().after().version();
    }
    List.copyOf(open).forEach(stream -> stream.changed(change));
  }

  /** An open watch. */
  public final class Stream {
    private final RequestTarget target;
    private final Selector selector;
    private final Sink sink;

    /** When the latest event is delivered. To keep the order, no later event may arrive earlier. */
    private Instant last = Instant.MIN;

    private boolean over;

    Stream(RequestTarget target, Selector selector, Sink sink) {
      this.target = target;
      this.selector = selector;
      this.sink = sink;
    }

    public void close() {
      over = true;
      open.remove(this);
    }

    private void end() {
      close();
      sink.ended();
    }

    private void gone(long from) {
      JsonObject status =
          JsonObject.build()
              .put("apiVersion", "v1")
              .put("kind", "Status")
              .put("status", "Failure")
              .put("reason", "Expired")
              .put("message", "too old resource version: " + from + " (" + forgotten + ")")
              .put("code", 410)
              .build();
      deliver(event("ERROR", status));
    }

    /** An object that no longer matches the selector is reported as deleted. */
    void changed(StoreChange change) {
      if (!change.isOf(target.resource().kind())
          || !ApiRequestHandler.isIn(target, change.after())) {
        return;
      }
      JsonObject after = printed.of(change.after());
      boolean before = selector.matches(printed.of(change.before()));
      boolean now = selector.matches(after);
      if (change.kind() == StoreChange.Kind.DELETED || (before && !now)) {
        if (before || now) {
          report("DELETED", after);
        }
      } else if (now) {
        boolean fresh = change.kind() == StoreChange.Kind.ADDED || !before;
        report(fresh ? "ADDED" : "MODIFIED", after);
      }
    }

    void report(String type, JsonObject object) {
      deliver(event(type, object));
    }

    private void bookmark() {
      engine.after(
          BOOKMARKS_EVERY,
          () -> {
            if (!over) {
              JsonObject metadata =
                  JsonObject.EMPTY.with("resourceVersion", JsonValue.of("" + store.version()));
              report(
                  "BOOKMARK",
                  JsonObject.build()
                      .put("apiVersion", target.resource().apiVersion())
                      .put("kind", target.resource().kind())
                      .put("metadata", metadata)
                      .build());
              bookmark();
            }
          });
    }

    private void deliver(JsonObject event) {
      Instant drawn = engine.now().plus(random.between(Duration.ofMillis(1), longestDelay));
      last = drawn.isAfter(last) ? drawn : last;
      engine.at(
          last,
          () -> {
            if (!over) {
              sink.event(event);
            }
          });
    }

    private static JsonObject event(String type, JsonObject object) {
      return JsonObject.build().put("type", type).put("object", object).build();
    }
  }
}
