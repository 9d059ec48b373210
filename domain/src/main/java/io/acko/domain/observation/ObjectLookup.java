package io.acko.domain.observation;

/** What came of looking an object up by its name. */
public sealed interface ObjectLookup {

  /** It is there. */
  record Found(ObservedObject object) implements ObjectLookup {}

  /** There is none of that name. */
  record Absent() implements ObjectLookup {}

  /** The API server does not know the kind: its definition is not installed. */
  record KindUnknown() implements ObjectLookup {}

  /** Nobody can tell. */
  record Unclear(String why) implements ObjectLookup {}
}
