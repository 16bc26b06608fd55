using System.CommandLine;
using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Usage;
using static GitOpsKafka.Tests.Unit.Docs.MarkdownPage;

namespace GitOpsKafka.Tests.Unit.Docs;

/// <summary>Generates <c>docs/reference/cli.md</c> from the command tree.</summary>
internal static class CliPage
{
    public static string Generate()
    {
        var commands = SelfAndDescendants(RootCommandFactory.Create(LiveServices.Create())).ToList();
        var page = new MarkdownPage("CLI reference", nameof(CliPage));
        page.Add(
            "This page lists every command and flag of `gitopskafka`. For an introduction, see\n"
                + "[Use the command line](../try-it.md#use-the-command-line)."
        );
        foreach (var command in commands)
            AddCommand(page, command);
        return page.ToString();
    }

    private static IEnumerable<Command> SelfAndDescendants(Command command) =>
        VisibleSubcommands(command).SelectMany(SelfAndDescendants).Prepend(command);

    private static IEnumerable<Command> VisibleSubcommands(Command command) =>
        command.Subcommands.Where(child => !child.Hidden);

    private static void AddCommand(MarkdownPage page, Command command)
    {
        page.Add($"## {CommandPath.Of(command)}");
        page.Add(FromPlainText(command.Description!));
        page.AddCode("text", HelpPage.UsageOf(command));
        if (command.Aliases.Count > 0)
            page.Add($"Aliases: {Code(command.Aliases)}");

        page.AddTable(["Command", "Description"], VisibleSubcommands(command).Select(CommandRow));
        page.AddTable(
            ["Argument", "Description"],
            command.Arguments.Select(argument =>
                new[] { Code(argument.Name), FromPlainText(argument.Description ?? "") }
            )
        );
        var groups = HelpPage.OptionGroups(command);
        foreach (var (title, rows) in groups.Where(group => group.Rows.Length > 0))
        {
            if (groups.Length > 1)
                page.Add($"{title}:");
            page.AddTable(
                ["Flag", "Description"],
                rows.Select(row => new[] { Code(row.Item1), FromPlainText(row.Item2) })
            );
        }

        if (command is not DocumentedCommand documented)
            return;

        page.Add("Examples:");
        page.AddCode("sh", documented.Help.Examples);
        page.Add("Exit codes:");
        page.AddCode("text", documented.Help.ExitCodes);
    }

    private static string[] CommandRow(Command command) =>
        [
            $"[`{command.Name}`](#{CommandPath.Of(command).Replace(' ', '-')})",
            FromPlainText(command.Description ?? "").ReplaceLineEndings(" "),
        ];
}
