package io.acko.adapters.simulation.aerospike.info;

/** How one command is answered. */
interface Answer {
  String to(Command command);
}
