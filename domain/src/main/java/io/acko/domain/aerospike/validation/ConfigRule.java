package io.acko.domain.aerospike.validation;

import io.acko.domain.failure.RuleDescriptor;
import io.acko.domain.failure.ValidationFinding;

/** A rule for {@code aerospikeConfig}. */
sealed interface ConfigRule permits ConfigSyntaxRules, CrossFieldRules, ConfigNormalizationRules {
  RuleDescriptor descriptor();

  default ValidationFinding finding(String path, Object... arguments) {
    return descriptor().finding(path, arguments);
  }
}
