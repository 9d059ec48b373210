package io.acko.domain.backup.job;

import io.acko.domain.backup.store.StoreLayout;
import io.acko.domain.backup.store.StoreOperation;
import io.acko.domain.spec.RelativePath;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The output of a {@link JobStep}: either instructions for the later containers of the Job, or the
 * Job's result.
 *
 * @param files the instructions for the later containers, by their path below {@code plan/}
 * @param report the termination message; empty unless the Job ends with this step
 */
public record JobPlan(Map<String, String> files, String report, boolean failed) {
  private static final String ASB_DIRECTORY = "asb/";

  public JobPlan {
    files = Map.copyOf(files);
    if (!files.keySet().stream().allMatch(RelativePath::isValid)) {
      throw new IllegalArgumentException("A file of the plan is outside its directory");
    }
  }

  /**
   * Returns how to encode a file of the plan. In an {@code .asb} file, each character is one byte.
   */
  public static Charset charset(String path) {
    return path.startsWith(ASB_DIRECTORY) ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8;
  }

  /** Returns the path of the file with the checked UDFs and indexes of a namespace. */
  static String asbFile(String namespace) {
    return ASB_DIRECTORY + namespace + ".asb";
  }

  static JobPlan next(Map<String, String> files) {
    return new JobPlan(files, "", /* failed= */ false);
  }

  static JobPlan end(JobResult result) {
    return of(new StoreDecisions.Decision(List.of(), result));
  }

  /**
   * Converts a decision into a plan. If the store must be changed first, this step does not report
   * the result. The later container that makes the changes reports the result.
   */
  static JobPlan of(StoreDecisions.Decision decision) {
    String report = JobReport.text(decision.result());
    if (decision.result() instanceof JobResult.Failed) {
      return new JobPlan(Map.of(), report, /* failed= */ true);
    }
    Map<String, String> files = changes(decision.operations(), "remove");
    files.put("result", report);
    return new JobPlan(files, decision.operations().isEmpty() ? report : "", /* failed= */ false);
  }

  /**
   * Returns the input of {@code change-store.sh}.
   *
   * @param removal the instruction that deletes a directory. If the deletion fails, {@code remove}
   *     fails the Job, and {@code try-to-remove} lets the Job continue
   */
  static Map<String, String> changes(List<StoreOperation> operations, String removal) {
    Map<String, String> files = new TreeMap<>();
    StringBuilder lines = new StringBuilder();
    for (StoreOperation operation : operations) {
      String line =
          switch (operation) {
            case StoreOperation.WriteFile(String path, String text) -> {
              files.put("files/" + path, text);
              yield (path.endsWith("/" + StoreLayout.MANIFEST) ? "write-manifest " : "write ")
                  + path;
            }
            case StoreOperation.DeleteFile(String path) -> "delete " + path;
            case StoreOperation.RemoveDirectory(var id) -> removal + " " + id;
          };
      lines.append(line).append('\n');
    }
    files.put("changes", lines.toString());
    return files;
  }
}
