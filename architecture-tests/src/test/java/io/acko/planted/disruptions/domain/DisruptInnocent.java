package io.acko.planted.disruptions.domain;

import io.acko.domain.plan.WritePrecondition;

record DisruptInnocent(String pod, WritePrecondition precondition) {}
