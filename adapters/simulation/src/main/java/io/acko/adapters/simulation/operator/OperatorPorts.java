package io.acko.adapters.simulation.operator;

import io.acko.application.port.runtime.AerospikeCommander;
import io.acko.application.port.runtime.AerospikeInfoReader;
import io.acko.application.port.runtime.LeaderStatus;
import io.acko.application.port.runtime.TimeSource;

/** The simulated adapters of one operator process. */
public record OperatorPorts(
    KubernetesPorts kubernetes,
    AerospikeInfoReader infoReader,
    AerospikeCommander commander,
    LeaderStatus leadership,
    TimeSource time) {}
