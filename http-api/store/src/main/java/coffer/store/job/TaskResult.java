package coffer.store.job;

/**
 * The outcome of a task.
 *
 * @param status the HTTP status; 200 for every success
 * @param errorCode empty for a success
 * @param message any text, also with quotes, commas and line breaks
 */
public record TaskResult(Task task, int status, String errorCode, String message) {
  public boolean succeeded() {
    return errorCode.isEmpty();
  }
}
