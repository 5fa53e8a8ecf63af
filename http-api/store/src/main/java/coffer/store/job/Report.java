package coffer.store.job;

/** The completion report that a job asks for. */
public record Report(Destination destination, boolean failedTasksOnly) {}
