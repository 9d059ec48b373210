/** Tests of the Helm chart. */
package io.acko.bootstrap.manifest;
