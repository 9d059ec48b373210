package io.acko.adapters.simulation.aerospike.info;

/** How one command is answered. */
interface CommandHandler {
  String to(Command command);
}
