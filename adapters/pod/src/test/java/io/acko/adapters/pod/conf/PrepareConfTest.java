package io.acko.adapters.pod.conf;

import io.acko.adapters.pod.RealPod;
import io.acko.application.pod.conf.PrepareConf;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.conf.PodEnvironment;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** Runs {@link PrepareConf} on the real ports. */
class PrepareConfTest extends PrepareConfCases {
  @Override
  Ended run(Map<String, String> variables, Optional<Change> duringPause) throws IOException {
    RealPod pod = new RealPod(directory, variables.getOrDefault("POD_NAME", ""), 1);
    PodEnvironment environment =
        PodEnvironment.of(
            variables,
            pod.read("/boot_id").strip(),
            Optional.of("Aerospike Community Edition build " + variables.get("BUILD")));
    var job = pod.start(new PrepareConf(pod.ports(), environment));
    if (job.step().isEmpty() && duringPause.isPresent()) {
      duringPause.get().apply();
    }
    return new Ended(job.runFor(StartupFiles.OPERATOR_TIMEOUT), pod.log());
  }
}
