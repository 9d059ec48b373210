package io.acko.domain.aerospike.validation;

/**
 * Where in the file and in the spec the reading is.
 *
 * @param context the table's context
 * @param depth how many blocks are around
 */
record ConfigLocation(String context, String path, int depth) {
  static final ConfigLocation TOP = new ConfigLocation("", "", 0);

  String path(String key) {
    return path.isEmpty() ? key : path + "." + key;
  }

  ConfigLocation inside(String newContext, String newPath) {
    return new ConfigLocation(newContext, newPath, depth + 1);
  }

  /** The place for a person. */
  String words() {
    return context.isEmpty() ? "the top of the file" : context.replace("/", " > ");
  }
}
