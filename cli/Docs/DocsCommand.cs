using System.CommandLine;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Cli.Docs;

/// <summary><c>gitopskafka docs</c> prints the pages that messages refer to, for users without a checkout.</summary>
internal sealed class DocsCommand(Command command, CliServices services) : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "docs",
        "Print a page or a section of the manual.",
        """
        # Print the table of contents
        gitopskafka docs

        # Print a page
        gitopskafka docs troubleshooting

        # Print the section that a message refers to
        gitopskafka docs guides/node-maintenance.md#controller-recovery
        """,
        """
        0  Success
        1  The page or the section was not found
        2  Invalid usage
        """
    );

    private readonly Argument<string?> _page = command
        .AddOptionalArgument("PAGE", "The path or name of a page. To print one section, append # and its anchor.")
        .WithCompletions(() => EmbeddedManual.Pages);

    public Task<int> RunAsync(CancellationToken cancellationToken) => Task.FromResult(Run(_page.Value ?? "README.md"));

    private int Run(string link)
    {
        // A path that is copied from a message may include the period that ends the sentence.
        var parts = link.TrimEnd('.').Split('#', 2);
        if (EmbeddedManual.Find(parts[0]) is not { } page)
        {
            var names = EmbeddedManual.Pages.Select(path => Path.GetFileNameWithoutExtension(path));
            var remedy = WordSuggestion.FindClosest(Path.GetFileNameWithoutExtension(parts[0]), names) is { } closest
                ? $"did you mean {closest}?"
                : $"run '{services.ProgramName} docs' for the table of contents";
            return services.Console.Fail($"page {link} not found; {remedy}");
        }

        if (parts is [_, { Length: > 0 } anchor])
            return PrintSection(services.Console, page, anchor);
        services.Console.WriteData(EmbeddedManual.Read(page));
        return ExitCode.Success;
    }

    private static int PrintSection(CliConsole console, string page, string anchor)
    {
        var sections = PageSection.AllOf(EmbeddedManual.Read(page)).ToList();
        var found = sections.Find(section => section.Anchor.Equals(anchor, StringComparison.OrdinalIgnoreCase));
        if (found is null)
        {
            var remedy = WordSuggestion.FindClosest(anchor, sections.Select(section => section.Anchor)) is { } closest
                ? $"did you mean {closest}?"
                : "omit the section to print the whole page";
            return console.Fail($"section {anchor} not found in {page}; {remedy}");
        }

        console.WriteData(found.Text);
        return ExitCode.Success;
    }
}
