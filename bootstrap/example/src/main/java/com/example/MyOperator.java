package com.example;

import io.acko.bootstrap.Main;

public final class MyOperator {
  public static void main(String[] args) {
    var notifier = new Notifier((cluster, event) -> IO.println(cluster + ": " + event.message()));
    System.exit(Main.run(args, new AlsoRecordTo(notifier)));
  }
}
