/** Drives a real browser in tests of HTML pages. */
package io.acko.adapters.testkit.browser;
