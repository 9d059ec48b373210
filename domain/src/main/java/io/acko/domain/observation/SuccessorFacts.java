package io.acko.domain.observation;

import io.acko.domain.json.ImmutableSortedMap;
import java.util.SortedMap;

/**
 * Shows whether the pods that are about to be stopped could start again: whether the API server
 * would admit their replacements, and where the replacements could run. It answers a {@link
 * SuccessorQuery}.
 *
 * @param admissions the result of each dry run, by pod name
 */
public record SuccessorFacts(
    SortedMap<String, PodAdmission> admissions, UnwatchedResources placement) {
  public SuccessorFacts {
    admissions = ImmutableSortedMap.copyOf(admissions);
  }
}
