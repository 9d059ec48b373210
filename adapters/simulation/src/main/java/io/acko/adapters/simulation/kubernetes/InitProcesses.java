package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.json.JsonObject;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The processes in the init containers that the kubelet starts. */
public interface InitProcesses {
  /** Every init container succeeds at once, and does nothing. */
  InitProcesses NONE =
      new InitProcesses() {
        @Override
        public void run(
            StoredObject pod,
            JsonObject container,
            BooleanSupplier isAlive,
            Consumer<ContainerExit> whenEnded) {
          whenEnded.accept(new ContainerExit(0, ""));
        }

        @Override
        public void changeAddress(StoredObject pod, String ip) {}
      };

  /**
   * Runs one init container.
   *
   * @param container its entry in the pod's spec
   * @param isAlive false once the pod is deleted; the process then ends without a result
   */
  void run(
      StoredObject pod,
      JsonObject container,
      BooleanSupplier isAlive,
      Consumer<ContainerExit> whenEnded);

  /**
   * Puts the pod's next IP address into the files that its init containers have written. A real pod
   * has one address from the start. A simulated pod gets a new one for each run of its server
   * container, which identifies that run.
   */
  void changeAddress(StoredObject pod, String ip);
}
