/**
 * The black-box end-to-end suite: real pods, real servers and the shipped manifests. It runs with
 * {@code mvn -Pe2e test}; see {@code docs/development/testing.md}.
 */
package io.acko.bootstrap.blackbox;
