package io.acko.application.pod;

/** Carries a {@link PodTask} through the tasks that it continues with. */
public final class TaskRun<R> implements PodTask<R> {
  private PodTask<R> current;

  public TaskRun(PodTask<R> first) {
    current = first;
  }

  /** Runs steps until one waits or ends the job. The result is never {@link ContinueWith}. */
  @Override
  public Next<R> step() {
    Next<R> next = current.step();
    while (next instanceof ContinueWith<R>(PodTask<R> task)) {
      current = task;
      next = current.step();
    }
    return next;
  }
}
