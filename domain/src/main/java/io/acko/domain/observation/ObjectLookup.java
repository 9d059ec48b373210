package io.acko.domain.observation;

/** The result of reading an object by name. */
public sealed interface ObjectLookup {

  /** The object exists. */
  record Found(ObservedObject object) implements ObjectLookup {}

  /** The object does not exist. */
  record Absent() implements ObjectLookup {}

  /** The CRD of this kind is not installed. */
  record KindUnknown() implements ObjectLookup {}

  /** The read failed or was not attempted. */
  record Failed(String why) implements ObjectLookup {}
}
