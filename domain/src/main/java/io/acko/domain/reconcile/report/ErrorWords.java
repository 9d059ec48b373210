package io.acko.domain.reconcile.report;

import java.util.regex.Pattern;

/**
 * The error with which an Aerospike server or the API server has rejected a spec. It shows how
 * clearly the error refers to a field. These are errors of server 8.1.2, and of the API server:
 *
 * <pre>
 * line 5 :: batch-index-threads must be &gt;= 1 and &lt;= 256, not 9999
 * Error while binding to 192.0.2.1:3000: 99 (Cannot assign requested address)
 * demo-0-1 rejected set-config:context=service;proto-fd-max=2000000
 * spec.template.spec.containers[1].ports[0].containerPort: Invalid value: 70000
 * </pre>
 *
 * <p>The line number is not used. It refers to the file in the pod, to which the operator and the
 * supervisor have added lines.
 */
record ErrorWords(String text) {
  /** The log context, the place in the server's source, the line number and the exit code. */
  private static final Pattern NOISE =
      Pattern.compile("\\([\\w.-]+(:\\d+)?\\):?|(exit code|line) \\d+");

  /** A number or an ordinary word, which an error can contain by chance. */
  private static final Pattern COMMON = Pattern.compile("\\d+|[a-z]+");

  /** The name of a section says where the error is, but is not its cause. */
  private static final Pattern SECTION_NAME = Pattern.compile("(namespaces|sets)\\[\\d+]\\.name$");

  /** How clearly an error refers to a field, from the weakest evidence to the strongest. */
  enum Mention {
    NONE,
    /** The error has a word or a number of the field, but that may be a coincidence. */
    VAGUE,
    /** The error has the field's name or its value, which is unlikely to be a coincidence. */
    CLEAR,
    NAME_AND_VALUE
  }

  ErrorWords {
    text = NOISE.matcher(text).replaceAll("");
  }

  Mention mentionOf(SpecField field) {
    if (SECTION_NAME.matcher(field.path()).find()) {
      return Mention.NONE;
    }
    boolean endsPath = has("[.;]", field.name());
    if ((names(field) || endsPath) && quotes(field)) {
      return Mention.NAME_AND_VALUE;
    }
    if (names(field)
        || field.texts().stream().anyMatch(one -> !COMMON.matcher(one).matches() && hasWord(one))) {
      return Mention.CLEAR;
    }
    return endsPath || field.texts().stream().anyMatch(one -> one.length() > 1 && hasWord(one))
        ? Mention.VAGUE
        : Mention.NONE;
  }

  /** Returns whether the error has the field's name. A name such as "address" is also a word. */
  boolean names(SpecField field) {
    return field.name().indexOf('-') > 0 ? hasWord(field.name()) : has("['\"]|:: ", field.name());
  }

  /** Returns whether the error has the field's whole value. */
  boolean quotes(SpecField field) {
    return !field.texts().isEmpty() && field.texts().stream().allMatch(this::hasWord);
  }

  boolean hasWord(String word) {
    return has("(?<![\\w-])(?<!\\d\\.)", word);
  }

  private boolean has(String before, String word) {
    return !word.isBlank()
        && text.contains(word)
        && Pattern.compile("(?:" + before + ")" + Pattern.quote(word) + "(?![\\w-]|\\.\\w)")
            .matcher(text)
            .find();
  }
}
