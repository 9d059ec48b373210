package io.acko.domain.observation;

import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Why a pod or one of its containers does not run. The value stays the same through the kubelet's
 * cycle of attempts and back-offs, so that reporting it causes no repeated writes or events.
 *
 * @param reason {@code REJECTED_BY_AEROSPIKE} is only a suspicion, until {@link
 *     ConfigRejections#isProven} has confirmed it
 * @param cause the reason that the status shows. It can be more precise than {@code reason}, which
 *     the circuit breaker uses
 * @param container empty if the problem concerns the whole pod
 * @param state the reason that Kubernetes gives, such as {@code Evicted}; empty if there is none
 * @param detail one line that names the container and the cause; may be empty
 */
public record PodProblem(
    FailureReason reason, Reason cause, String container, String state, String detail) {
  /** The state of a container that has failed, and that the kubelet starts again. */
  public static final String CRASH_LOOP = "CrashLoopBackOff";

  /** The first line of the termination message if the server has never started in this pod. */
  public static final String NEVER_STARTED = "The server has never started in this pod.";

  /**
   * The beginning of the termination message if the pod should have stored records, but the start
   * script did not find them. The path follows.
   */
  public static final String DATA_MISSING = "A data file is missing, or a device is empty:";

  /**
   * How long a pod may take to mount its volumes before a problem is reported. This time is longer
   * than the kubelet's timeout for attaching and mounting volumes.
   */
  static final Duration MOUNT_TIMEOUT = Duration.ofMinutes(3);

  static final PodProblem NOT_MOUNTED =
      new PodProblem(
          FailureReason.MOUNT_FAILED,
          "",
          "ContainerCreating",
          "no container has started within "
              + MOUNT_TIMEOUT.toMinutes()
              + " minutes, most likely because a volume cannot be mounted");

  private static final int MAX_DETAIL = 400;
  private static final Set<String> STARTING = Set.of("", "ContainerCreating", "PodInitializing");
  private static final Set<String> PULLING =
      Set.of("ErrImagePull", "ImagePullBackOff", "RegistryUnavailable");

  /** The operator's containers whose output may be quoted in the text of a problem. */
  private static final Set<String> QUOTED =
      Set.of(
          ObjectNames.SERVER_CONTAINER,
          ObjectNames.AGENT_CONTAINER,
          ObjectNames.INIT_CONTAINER,
          ObjectNames.DIRECTORIES_CONTAINER,
          ObjectNames.REFILL_CONTAINER,
          ObjectNames.VOLUMES_CONTAINER,
          ObjectNames.WAIT_VOLUMES_CONTAINER,
          ObjectNames.SCRAPE_CONTAINER);

  private static final Pattern MOUNT = Pattern.compile("(?i)mount|subPath");
  private static final Pattern MISSING_OBJECT = Pattern.compile("not found|couldn't find key");
  private static final Pattern LOG_PREFIX =
      Pattern.compile("^.*?(?=(CRITICAL|WARNING|INFO|DEBUG|DETAIL) \\([\\w-]+\\): )");

  /**
   * Matches the end of a scheduler message, which lists what else the scheduler has tried without
   * success.
   */
  private static final Pattern SCHEDULER_ATTEMPTS =
      Pattern.compile("\\. (no new claims to deallocate|preemption:).*");

  /** The exit code after SIGKILL. */
  private static final int KILLED = 137;

  /** Creates a problem for which the status shows the same reason that the circuit breaker gets. */
  public PodProblem(FailureReason reason, String container, String text) {
    this(reason, container, /* state= */ "", text);
  }

  private PodProblem(FailureReason reason, String container, String state, String detail) {
    this(reason, Reason.of(reason.text()).orElseThrow(), container, state, detail);
  }

  /** A problem of the whole pod, such as {@code Unschedulable} or {@code Evicted}. */
  public static PodProblem ofPod(String reason, String message) {
    return new PodProblem(
        FailureReason.POD_NOT_STARTED,
        "",
        reason,
        line("", SCHEDULER_ATTEMPTS.matcher(message).replaceFirst("")));
  }

  /** The problem of a pod that its kubelet has refused to run, such as {@code SysctlForbidden}. */
  public static PodProblem refused(String reason, String message) {
    return new PodProblem(
        FailureReason.POD_NOT_STARTED, Reason.POD_REFUSED, "", reason, shorten(message));
  }

  /** The problem of a pod that has IP addresses, but no address that Community Edition can use. */
  public static Optional<PodProblem> ofAddresses(List<String> addresses) {
    return !addresses.isEmpty() && addresses.stream().allMatch(ip -> ip.contains(":"))
        ? Optional.of(
            new PodProblem(
                FailureReason.NO_IPV4_ADDRESS,
                "",
                "it has only an IPv6 address, but Aerospike Community Edition requires IPv4"))
        : Optional.empty();
  }

  /** The problem of a waiting container; empty for the reasons of a normal start. */
  public static Optional<PodProblem> waiting(
      String container, String image, String reason, String message) {
    if (STARTING.contains(reason)) {
      return Optional.empty();
    }
    if (PULLING.contains(reason)) {
      // The kubelet alternates between reasons, each with its own message. Naming the image instead
      // keeps the text constant.
      return Optional.of(
          new PodProblem(
              FailureReason.IMAGE_PULL_FAILED,
              container,
              "ImagePullBackOff",
              line(container, "cannot pull image " + image)));
    }
    FailureReason cause =
        reason.contains("Image") ? FailureReason.IMAGE_PULL_FAILED : startFailure(message);
    return Optional.of(new PodProblem(cause, container, reason, line(container, message)));
  }

  /**
   * The problem of a container whose last run failed.
   *
   * @param reason the kubelet's reason for the termination, such as {@code OOMKilled}
   * @param message the termination message, or the end of the log
   */
  public static PodProblem terminated(
      String container, String reason, int exitCode, String message) {
    String where = container + ", exit code " + exitCode;
    if (reason.equals("OOMKilled")) {
      return new PodProblem(FailureReason.OOM_KILLED, container, reason, where);
    }
    if (reason.equals("StartError") || reason.equals("ContainerCannotRun")) {
      return new PodProblem(startFailure(message), container, reason, line(where, message));
    }
    // After a reboot, containerd reports Unknown with exit code 255.
    if (reason.equals("Unknown") || reason.equals("ContainerStatusUnknown")) {
      return new PodProblem(
          FailureReason.CONTAINER_CRASHED,
          Reason.NODE_RESTARTED,
          container,
          /* state= */ "",
          "its Kubernetes node or the container runtime has restarted");
    }
    // A killed process logs no cause.
    if (exitCode == KILLED) {
      return new PodProblem(
          FailureReason.CONTAINER_CRASHED, Reason.CONTAINER_KILLED, container, "Killed", where);
    }
    // The output of a user's container may contain secrets.
    String cause = QUOTED.contains(container) ? cause(message) : "";
    String detail = joined(where, cause);
    // A server that has started in this pod before has accepted its configuration.
    if (container.equals(ObjectNames.SERVER_CONTAINER)
        && message.startsWith(NEVER_STARTED)
        && ConfigRejections.mayBeIn(cause)) {
      return new PodProblem(FailureReason.REJECTED_BY_AEROSPIKE, container, CRASH_LOOP, detail);
    }
    return new PodProblem(
        FailureReason.CONTAINER_CRASHED,
        StartFailures.in(cause).orElse(Reason.CONTAINER_CRASHED),
        container,
        CRASH_LOOP,
        detail);
  }

  /**
   * Returns whether a container has ended only to report {@link #DATA_MISSING}, as it does after
   * the rename of a data file. The kubelet starts it again, so the pod has no problem, and its
   * server is still {@link ServerContainerState#ABSENT}.
   *
   * <p>This holds only for the container's first run. The agent repeats its report after each
   * crash, and a crash loop must not look healthy in between.
   *
   * @param restarts how often the container had been restarted before the run that has ended
   */
  public static boolean isPlannedEnd(int exitCode, String message, int restarts) {
    return restarts == 0 && exitCode == 0 && message.startsWith(DATA_MISSING);
  }

  /** Returns whether the kubelet waits for a Secret, a ConfigMap or a key, which the text names. */
  public boolean namesMissingObject() {
    return lacksContainerConfig() && MISSING_OBJECT.matcher(detail).find();
  }

  /** Returns whether the kubelet cannot assemble the container's environment or settings. */
  public boolean lacksContainerConfig() {
    return state.equals("CreateContainerConfigError");
  }

  /**
   * Returns whether the kubelet has rejected the pod, with a reason such as {@code OutOfmemory}, or
   * evicted it, because its Kubernetes node is full.
   */
  public boolean showsFullNode() {
    return state.startsWith("OutOf") || (state.equals("Evicted") && detail.startsWith("The node"));
  }

  /** Returns one line that names the state, the container and the cause. */
  public String text() {
    return joined(state, detail);
  }

  /** Returns whether the server's stored data could be the cause of a problem with this reason. */
  public static boolean mayDependOnData(Reason cause) {
    return (StartFailures.includes(cause)
            && cause != Reason.OPEN_FILE_LIMIT_TOO_LOW
            && cause != Reason.NAME_NOT_RESOLVED
            && cause != Reason.DATA_FILE_IN_USE)
        || cause == Reason.OOM_KILLED
        || cause == Reason.CONTAINER_CRASHED;
  }

  private static FailureReason startFailure(String message) {
    return MOUNT.matcher(message).find()
        ? FailureReason.MOUNT_FAILED
        : FailureReason.POD_NOT_STARTED;
  }

  /**
   * Returns the CRITICAL line and the warning before it. If the log has no CRITICAL line, returns
   * the abort message or the last line. A last line of level INFO, DEBUG or DETAIL is ignored.
   */
  private static String cause(String message) {
    List<String> lines =
        message
            .lines()
            .filter(line -> !line.isBlank() && !line.equals(NEVER_STARTED))
            // The timestamp differs at each attempt.
            .map(line -> shorten(LOG_PREFIX.matcher(line).replaceFirst("")))
            .toList();
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).startsWith("CRITICAL")) {
        boolean warned = i > 0 && lines.get(i - 1).startsWith("WARNING");
        return String.join("; ", lines.subList(warned ? i - 1 : i, i + 1));
      }
    }
    // If the pod does not use the operator's supervisor, the message is the end of the log. After
    // an abort, that is a stack trace and a memory dump, so the last line names no cause.
    if (lines.stream().anyMatch(line -> line.startsWith("WARNING (as): (signal.c"))) {
      return lines.stream()
          .filter(line -> line.contains("received, aborting"))
          .findFirst()
          .orElse("the server aborted; see kubectl logs --previous");
    }
    return lines.isEmpty() || lines.getLast().matches("(INFO|DEBUG|DETAIL) .*")
        ? ""
        : lines.getLast();
  }

  private static String line(String where, String message) {
    return joined(where, shorten(message));
  }

  private static String joined(String first, String second) {
    return first + (first.isEmpty() || second.isEmpty() ? "" : ": ") + second;
  }

  private static String shorten(String text) {
    return JsonPrinter.abbreviate(text.strip().replaceAll("[\\s\\p{Cntrl}]+", " "), MAX_DETAIL);
  }
}
