package io.acko.adapters.statuspage.http;

import java.util.function.Supplier;

/**
 * A page that a person may look at.
 *
 * @param html makes it as it is now; asked on the endpoint's threads, and only when somebody looks
 * @param style the one style in it that a browser may use
 * @param script the one script in it that a browser may run
 */
public record PageSource(Supplier<String> html, String style, String script) {}
