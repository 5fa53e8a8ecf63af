package coffer.bench.option;

import java.lang.reflect.Member;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The list of options in the help, grouped by {@link OptionSection}. Argument groups of picocli
 * have headings as well, but a repeated option would start a new group.
 */
public final class SectionedOptionList implements IHelpSectionRenderer {
  @Override
  public String render(Help help) {
    var sections = new LinkedHashMap<String, List<OptionSpec>>();
    for (var option : help.commandSpec().options()) {
      sections.computeIfAbsent(heading(option), name -> new ArrayList<>()).add(option);
    }
    var text = new StringBuilder();
    sections.forEach(
        (heading, options) -> {
          text.append(heading.isEmpty() ? "" : "%n%s:%n".formatted(heading));
          var layout = help.createDefaultLayout();
          text.append(
              help.optionListExcludingGroups(
                  options, layout, null, help.createDefaultParamLabelRenderer()));
        });
    return text.toString();
  }

  private static String heading(OptionSpec option) {
    if (option.userObject() instanceof Member member) {
      var section = member.getDeclaringClass().getAnnotation(OptionSection.class);
      return section == null ? "" : section.value();
    }
    return "";
  }
}
