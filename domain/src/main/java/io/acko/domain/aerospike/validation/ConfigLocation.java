package io.acko.domain.aerospike.validation;

/**
 * The current position while a configuration is read.
 *
 * @param context the enclosing sections as the parameter table names them, such as {@code
 *     namespace/storage-engine-memory}
 * @param path the path relative to {@code aerospikeConfig}, such as {@code
 *     namespaces[0].storage-engine}
 * @param depth the number of enclosing sections
 */
record ConfigLocation(String context, String path, int depth) {
  static final ConfigLocation TOP = new ConfigLocation("", "", 0);

  String path(String key) {
    return path.isEmpty() ? key : path + "." + key;
  }

  ConfigLocation inside(String newContext, String newPath) {
    return new ConfigLocation(newContext, newPath, depth + 1);
  }

  /** Describes the enclosing section for a message. */
  String description() {
    return describe(context);
  }

  /** Converts a context of the parameter table to the section that the user writes in the spec. */
  static String describe(String context) {
    return context.isEmpty()
        ? "the top level of aerospikeConfig"
        : context
            .replaceFirst("^namespace", "namespaces[*]")
            .replaceFirst("/set$", "/sets[*]")
            .replaceFirst("/storage-engine-\\w+$", "/storage-engine")
            .replaceFirst("^logging/\\w+", "logging[*]")
            .replace('/', '.');
  }
}
