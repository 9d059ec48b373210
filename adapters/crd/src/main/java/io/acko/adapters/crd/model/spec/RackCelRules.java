package io.acko.adapters.crd.model.spec;

/** CEL validation rules for racks, evaluated by the API server. */
final class RackCelRules {

  static final String UNIQUE_IDS =
      "!has(self.racks) || self.racks.all(r, self.racks.filter(s, s.id == r.id).size() == 1)";
  static final String UNIQUE_IDS_MESSAGE =
      "two racks have the same id: use a unique id for each rack";

  private static final String SAME_LABEL =
      "self.racks.filter(s, has(s.rackLabel) && s.rackLabel == r.rackLabel).size()";
  private static final String UNLABELLED = "!has(r.rackLabel) || r.rackLabel == ''";
  static final String UNIQUE_LABELS =
      "!has(self.racks) || self.racks.all(r, " + UNLABELLED + " || " + SAME_LABEL + " == 1)";
  static final String UNIQUE_LABELS_MESSAGE =
      "two racks have the same rackLabel: use a unique rackLabel for each rack, or " + "remove it";

  private static final String MATCHES_1_TO_100_PERCENT = ".matches('^[+]?0*([1-9][0-9]?|100)%$')";

  /**
   * If the batch size is set, it must be an integer of at least 1, or a percentage from 1% to 100%.
   */
  static final String SCALE_DOWN_BATCH =
      "!has(self.scaleDownBatchSize) || (type(self.scaleDownBatchSize) == int"
          + " ? self.scaleDownBatchSize >= 1"
          + " : self.scaleDownBatchSize"
          + MATCHES_1_TO_100_PERCENT
          + ")";

  /** The same rule as {@link #SCALE_DOWN_BATCH}, for {@code rollingUpdateBatchSize}. */
  static final String ROLLING_BATCH =
      "!has(self.rollingUpdateBatchSize) || (type(self.rollingUpdateBatchSize) == int"
          + " ? self.rollingUpdateBatchSize >= 1"
          + " : self.rollingUpdateBatchSize"
          + MATCHES_1_TO_100_PERCENT
          + ")";

  static final String BATCH_MESSAGE =
      "must be a number from 1 or a percentage from 1% to 100%, for example 2 or \"25%\"";

  static final String IGNORABLE =
      "!has(self.maxIgnorablePods) || (type(self.maxIgnorablePods) == int ? self.maxIgnorablePods >= 0"
          + " : self.maxIgnorablePods.matches('^[+]?0*([0-9]|[1-9][0-9]|100)%$'))";
  static final String IGNORABLE_MESSAGE =
      "must be a number from 0 or a percentage from 0% to 100%, for example 1 or \"25%\"";

  private RackCelRules() {}
}
