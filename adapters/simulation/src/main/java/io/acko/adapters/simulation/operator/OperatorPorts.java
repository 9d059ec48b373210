package io.acko.adapters.simulation.operator;

import io.acko.application.port.Leadership;
import io.acko.application.port.NodeControl;
import io.acko.application.port.NodeProbe;
import io.acko.application.port.Timekeeper;

/** The simulated adapters of one operator process. */
public record OperatorPorts(
    KubernetesPorts kubernetes,
    NodeProbe probe,
    NodeControl control,
    Leadership leadership,
    Timekeeper time) {}
