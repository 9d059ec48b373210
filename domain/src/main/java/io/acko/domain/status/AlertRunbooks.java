package io.acko.domain.status;

import java.util.Locale;

/** Links each alert to the section of the documentation that says what to do. */
public final class AlertRunbooks {
  /**
   * The URL of the alerts page. The release workflow replaces the placeholder in the URL with the
   * name of the repository.
   */
  public static final String PAGE =
      "https://github.com/OWNER/REPO/blob/HEAD/bootstrap/docs/reference/alerts.md";

  private AlertRunbooks() {}

  /** Returns the {@code runbook_url} of an alert. */
  public static String url(String alert) {
    return PAGE + "#" + alert.toLowerCase(Locale.ROOT);
  }
}
