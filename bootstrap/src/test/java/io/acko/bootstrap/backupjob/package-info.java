/** Runs the scripts of the backup Jobs with the real tools, against real stores. */
package io.acko.bootstrap.backupjob;
