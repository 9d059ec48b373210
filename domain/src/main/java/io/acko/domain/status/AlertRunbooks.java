package io.acko.domain.status;

import java.util.Locale;

/** Links each alert to the section of the documentation that says what to do. */
public final class AlertRunbooks {
  /** The workflow that builds a release replaces the placeholder with its repository. */
  public static final String PAGE =
      "https://github.com/OWNER/REPO/blob/HEAD/bootstrap/docs/reference/alerts.md";

  private AlertRunbooks() {}

  /** Returns the {@code runbook_url} of an alert. */
  public static String url(String alert) {
    return PAGE + "#" + alert.toLowerCase(Locale.ROOT);
  }
}
