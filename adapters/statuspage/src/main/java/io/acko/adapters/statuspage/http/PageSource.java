package io.acko.adapters.statuspage.http;

import java.util.function.Supplier;

/**
 * The content of the status page.
 *
 * @param html renders the page; called on a server thread for each request
 * @param style the only inline style that the browser may apply
 * @param script the only inline script that the browser may run
 */
public record PageSource(Supplier<String> html, String style, String script) {}
