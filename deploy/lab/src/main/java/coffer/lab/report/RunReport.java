package coffer.lab.report;

import com.fasterxml.jackson.annotation.JsonUnwrapped;

/**
 * The report of {@code coffer lab run}. In JSON, it is a {@link Report} with further fields.
 *
 * @param replay the shell command that repeats the run with the same seed
 */
public record RunReport(@JsonUnwrapped Report report, LostAnswers lostAnswers, String replay) {}
