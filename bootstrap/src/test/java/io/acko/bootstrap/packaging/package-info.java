/** Tests of the packaged artifacts. They run after {@code package}. */
package io.acko.bootstrap.packaging;
