/**
 * An immutable JSON tree, which lets the domain handle configuration and Kubernetes objects without
 * a library. Objects are sorted by key, so equal trees have equal text and hashes.
 */
@NullMarked
package io.acko.domain.json;

import org.jspecify.annotations.NullMarked;
