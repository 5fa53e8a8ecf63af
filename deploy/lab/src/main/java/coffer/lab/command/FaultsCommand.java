package coffer.lab.command;

import coffer.lab.fault.FaultForm;
import coffer.lab.fault.FaultForms;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** The command {@code coffer lab faults}. */
@Command(name = "faults", description = "Lists the faults that a lab can inject.")
final class FaultsCommand implements Callable<Integer> {
  @Override
  public Integer call() {
    var forms = FaultForms.all();
    int width = forms.stream().map(FaultForm::usage).mapToInt(String::length).max().orElse(0);
    for (var form : forms) {
      System.out.println(
          form.usage() + " ".repeat(width + 2 - form.usage().length()) + form.summary());
    }
    System.out.println();
    System.out.println("FILTER is one or more of: of OPERATION, in BUCKET[/PREFIX], at ZONE");
    System.out.println(
        "A SHARE of requests is a percentage such as 5%, or a number such as next 3");
    return 0;
  }
}
