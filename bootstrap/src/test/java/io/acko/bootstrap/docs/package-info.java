/** Checks the documentation against the code. */
package io.acko.bootstrap.docs;
