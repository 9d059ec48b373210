/** Informers and their caches, and the ports that read from them. */
@NullMarked
package io.acko.adapters.kubernetes.informer;

import org.jspecify.annotations.NullMarked;
