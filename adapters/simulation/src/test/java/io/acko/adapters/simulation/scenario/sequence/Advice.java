package io.acko.adapters.simulation.scenario.sequence;

import io.acko.adapters.simulation.oracle.ProblemText;
import io.acko.domain.status.ClusterStatus;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * What the status can advise the user to do. Like a real user, the simulated one reads only the
 * text of the problems. A user who needs service back prefers the earlier constants.
 */
enum Advice implements Event.Action {
  DELETE_STALE_PVC("delete the stale PVC", "PVC (\\S+) holds stale data"),
  DELETE_POD("delete the pod as advised", "kubectl delete pod ([\\w-]+)"),
  GIVE_UP_VOLUMES(
      "give up the missing volumes",
      "(?i)delet\\w+ (?:its|their|the) PVCs?,? and (?:then )?(?:its |their |the )?pod|kubectl delete [^;]*pvc"),
  IGNORE_POD("ignore a pod", "(?:raising|loss with) spec\\.rackConfig\\.maxIgnorablePods"),
  CONSENT("consent", "accept ([^;]*?): kubectl annotate [^;]*?allow-data-loss='?([\\w,:-]+@\\w+)"),
  LOWER_MINIMUM("set the minimum to one", "kubectl patch [^;]*\"min-cluster-size\":1");

  private static final Pattern POD = Pattern.compile("demo-(\\d)-(\\d)");

  private final String text;
  private final Pattern pattern;

  /**
   * One piece of advice in the status.
   *
   * @param problem the subject, message and advice of the problem that gives the advice
   */
  record Offer(String problem, MatchResult match) {
    /** Returns the pods that the problem names, numbered as in {@link ClusterUnderTest}. */
    List<Integer> pods() {
      return POD.matcher(problem)
          .results()
          .map(pod -> Integer.valueOf(pod.group(1) + pod.group(2)))
          .distinct()
          .toList();
    }
  }

  Advice(String text, String pattern) {
    this.text = text;
    this.pattern = Pattern.compile(pattern);
  }

  @Override
  public String text() {
    return text;
  }

  List<Offer> offersIn(ClusterStatus status) {
    return status.problems().stream()
        .map(problem -> problem.subject() + ": " + ProblemText.of(problem))
        .flatMap(problem -> offerIn(problem).stream())
        .toList();
  }

  private Optional<Offer> offerIn(String problem) {
    return pattern.matcher(problem).results().findFirst().map(match -> new Offer(problem, match));
  }
}
