package io.acko.adapters.simulation.aerospike.info;

/** Answers one info command. */
interface CommandHandler {
  String to(Command command);
}
