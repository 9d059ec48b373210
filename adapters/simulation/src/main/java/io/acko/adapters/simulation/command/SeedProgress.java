package io.acko.adapters.simulation.command;

import java.io.PrintWriter;
import java.util.Optional;

/** Counts finished seeds and prints the progress every ten percent. */
final class SeedProgress {
  private static final int PROGRESS_REPORTS = 10;

  private final long all;
  private final PrintWriter err;
  private long done;
  private long broken;

  SeedProgress(long all, PrintWriter err) {
    this.all = all;
    this.err = err;
  }

  /** Records a finished seed and its failure, if any. */
  void done(long seed, Optional<String> problem) {
    done++;
    if (problem.isPresent()) {
      broken++;
      err.println("seed " + seed + ": " + problem.get());
    }
    if (done < all && done * PROGRESS_REPORTS / all > (done - 1) * PROGRESS_REPORTS / all) {
      err.println(done + " of " + all + " seeds, " + broken + " failed");
      err.flush();
    }
  }

  long broken() {
    return broken;
  }
}
