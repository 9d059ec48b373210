/** Benchmarks the operator against a real control plane. */
package io.acko.adapters.testkit.bench;
