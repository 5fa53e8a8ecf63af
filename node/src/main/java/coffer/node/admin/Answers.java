package coffer.node.admin;

import coffer.node.cluster.check.CheckEvent;
import coffer.node.cluster.check.DriveRequests;
import coffer.node.cluster.check.JsonLines;
import coffer.node.cluster.check.LayoutReport;
import coffer.node.cluster.check.NodePace;
import coffer.node.cluster.check.Question;
import coffer.node.cluster.check.StoreCheck;
import coffer.node.cluster.credentials.Rotation;
import coffer.node.cluster.status.ClusterStatus;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** The node's side of {@link Question}s. */
public record Answers(
    Supplier<CompletionStage<ClusterStatus>> status,
    StoreCheck check,
    DriveRequests drives,
    Function<Question.Pace, CompletionStage<NodePace.All>> pace,
    Function<Question.OfLayouts, LayoutReport> layouts,
    Supplier<Rotation> rootCredentials)
    implements FolderCommands.Handler {
  @Override
  public void serve(InputStream in, OutputStream out) throws IOException {
    switch (JsonLines.read(in, Question.class)) {
      case Question.Status asked -> JsonLines.write(out, status.get().toCompletableFuture().join());
      case Question.RotateRootCredentials asked -> JsonLines.write(out, rootCredentials.get());
      case Question.OfLayouts asked -> JsonLines.write(out, layouts.apply(asked));
      case Question.Drive asked -> JsonLines.write(out, drives.answer(asked));
      case Question.Pace asked ->
          JsonLines.write(out, pace.apply(asked).toCompletableFuture().join());
      case Question.Check asked -> {
        check.run(asked, event -> JsonLines.write(out, event));
        JsonLines.write(out, new CheckEvent.End());
      }
    }
  }
}
