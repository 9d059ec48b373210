package io.acko.adapters.simulation.scenario;

/** The random actions of {@link SwarmWorkload}. */
enum ScenarioAction {
  GROW,
  SHRINK,
  CHANGE_POD_SPEC,
  CHANGE_CONFIG,
  CHANGE_IMAGE,
  BREAK_SPEC,
  FIX_SPEC,
  FORCE,
  PAUSE,
  RESUME,
  RECREATE,
  FAIL_STATEFULSET_WRITES,
  FAIL_STATUS_WRITES,
  KILL_POD,
  KILL_OPERATOR,
  LOSE_LEASE,
  CORRUPT_CONFIGMAP,
  DELETE_OWNED_OBJECT,
  RESTART_STALE_POD
}
