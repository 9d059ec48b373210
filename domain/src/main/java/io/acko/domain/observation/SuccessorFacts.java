package io.acko.domain.observation;

import io.acko.domain.json.ImmutableSortedMap;
import java.util.SortedMap;

/**
 * The answer to a {@link SuccessorQuery}.
 *
 * @param admissions the result of each dry run, by pod name
 */
public record SuccessorFacts(
    SortedMap<String, PodAdmission> admissions, UnwatchedResources placement) {
  public SuccessorFacts {
    admissions = ImmutableSortedMap.copyOf(admissions);
  }
}
