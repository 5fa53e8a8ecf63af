package coffer.node.cli;

import coffer.kms.stage.Reason;
import coffer.node.admin.ServingNode;
import coffer.node.cluster.check.LayoutReport;
import coffer.node.cluster.check.Question;
import coffer.node.cluster.status.CanFail;
import coffer.node.cluster.status.ClusterStatus;
import coffer.node.cluster.status.StatusPage;
import coffer.node.config.Quantities;
import coffer.node.config.StartException;
import coffer.node.planner.Coding;
import coffer.node.runtime.Count;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code coffer layout show}, {@code plan} and {@code apply}. */
@Command(
    name = "layout",
    customSynopsis = "coffer layout (show | plan | apply) [OPTIONS]",
    description = {
      "Shows, previews or changes how data is spread over nodes, and its erasure code.",
      "plan changes nothing. After apply, data moves in the background."
    },
    sortOptions = false,
    usageHelpWidth = 100)
final class LayoutCommand implements Runnable {
  private static final int DRIVES_MAX = 1000;
  private static final long NODE_BYTES_MAX = 1L << 52;
  private static final int ADDED_MAX = 1000;

  @Parameters(arity = "0..1", hidden = true)
  private @Nullable String action;

  @Option(
      names = "--code",
      paramLabel = "CODE",
      description =
          "plan, apply: auto, off for copies only, or data and parity shards such as 4+2 (default:"
              + " as it is)")
  private @Nullable String code;

  @Option(
      names = "--without",
      paramLabel = "ID",
      description = "plan: as if this node were decommissioned; can be repeated")
  private List<String> without = new ArrayList<>();

  @Option(
      names = "--add-node",
      paramLabel = "ZONE:SIZE[:N]",
      description =
          "plan: as if a node with this capacity on N drives had joined, for example"
              + " zone1-az1:48TB:6; can be repeated")
  private List<String> added = new ArrayList<>();

  @Option(names = "--json", description = "prints JSON")
  private boolean json;

  @Mixin private FolderOptions folder = new FolderOptions();

  /** The JSON of {@code show}. */
  record Shown(@JsonUnwrapped LayoutReport report, @Nullable CanFail canFail) {}

  @Override
  public void run() {
    var question = question();
    var data = folder.settings().data();
    var report = ask(data, question);
    if (json) {
      System.out.println(
          StatusPage.json(
              question instanceof Question.Layout
                  ? report
                  : new Shown(report, status(data).canFail())));
    } else if (question instanceof Question.Layout asked) {
      System.out.print(LayoutText.change(report, asked));
    } else {
      System.out.print(LayoutText.show(report, status(data)));
    }
  }

  Question.OfLayouts question() {
    if (action == null || !List.of("show", "plan", "apply").contains(action)) {
      throw new StartException("coffer layout needs show, plan or apply");
    }
    if (!action.equals("plan") && (!without.isEmpty() || !added.isEmpty())) {
      throw new StartException(
          "--without and --add-node are options of coffer layout plan: the layout follows by itself"
              + " when a node joins or is decommissioned");
    }
    if (action.equals("show")) {
      if (code != null) {
        throw new StartException("--code is an option of coffer layout plan and apply");
      }
      return new Question.ShowLayout();
    }
    if (code != null) {
      try {
        Coding.parse(code);
      } catch (IllegalArgumentException invalid) {
        throw new StartException("--code " + code + ": " + Reason.of(invalid));
      }
    }
    if (added.size() > ADDED_MAX) {
      throw new StartException("a plan can add at most " + Count.of(ADDED_MAX, "node"));
    }
    return new Question.Layout(
        action.equals("apply"), code, without, added.stream().map(LayoutCommand::node).toList());
  }

  private static Question.Layout.NewNode node(String text) {
    var parts = text.split(":", -1);
    if (parts.length < 2 || parts.length > 3 || !parts[0].matches("[A-Za-z0-9_-]{1,63}")) {
      throw new StartException(
          "--add-node needs ZONE:SIZE or ZONE:SIZE:DRIVES, for example zone1-az1:48TB:6, not "
              + text);
    }
    int drives =
        parts.length == 2 ? 1 : parts[2].matches("[0-9]{1,4}") ? Integer.parseInt(parts[2]) : 0;
    if (drives < 1 || drives > DRIVES_MAX) {
      throw new StartException(
          "--add-node needs 1 to " + Count.of(DRIVES_MAX, "drive") + ", not " + parts[2]);
    }
    long bytes = Quantities.bytes("--add-node", parts[1]);
    if (bytes > NODE_BYTES_MAX) {
      throw new StartException("--add-node needs a size of at most 4096TiB, not " + parts[1]);
    }
    return new Question.Layout.NewNode(parts[0], bytes, drives);
  }

  /** The answer of the node that serves a folder; throws its refusal. */
  static LayoutReport ask(Path data, Question.OfLayouts question) {
    try (var node = serving(data)) {
      var report = node.layouts(question);
      if (report.refusal() != null) {
        throw new StartException(report.refusal());
      }
      return report;
    } catch (IOException failed) {
      throw silent(data);
    }
  }

  static ClusterStatus status(Path data) {
    try (var node = serving(data)) {
      return node.status();
    } catch (IOException failed) {
      throw silent(data);
    }
  }

  private static ServingNode serving(Path data) {
    return ServingNode.of(data)
        .orElseThrow(
            () ->
                new StartException(
                    "no node is running in " + data + ", or this user may not access that folder"));
  }

  private static StartException silent(Path data) {
    return new StartException(
        "no answer from the node in " + data + ": it is stopping, or runs an earlier release");
  }
}
