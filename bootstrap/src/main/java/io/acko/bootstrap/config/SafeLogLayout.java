package io.acko.bootstrap.config;

import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.ILoggingEvent;
import io.acko.adapters.ui.text.SafeText;

/**
 * Formats the text log of the operator and the CLI. It escapes control characters, and indents all
 * lines of an entry after the first, so that a message cannot forge another entry.
 */
public final class SafeLogLayout extends PatternLayout {
  @Override
  public String doLayout(ILoggingEvent event) {
    return SafeText.escape(super.doLayout(event)).stripTrailing().replace("\n", "\n\t") + "\n";
  }
}
