using System.CommandLine;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Cli;

/// <summary>Creates the options that several commands share.</summary>
internal static class CommonOptions
{
    public const string VerboseName = "--verbose";

    private static readonly TimeSpan MaxTimeout = TimeSpan.FromDays(7);

    public static Option<bool> Verbose() =>
        new(VerboseName)
        {
            Description = "List skipped documents, and print the stack trace of a failure.",
            Recursive = true,
        };

    /// <param name="formats">
    /// The supported formats. The first is the human-readable default, <c>table</c> or <c>text</c>, and both names
    /// select it.
    /// </param>
    public static Option<string> Output(params string[] formats)
    {
        var option = new Option<string>("--output", "-o")
        {
            Description = "The output format.",
            HelpName = string.Join('|', formats),
            DefaultValueFactory = _ => formats[0],
            CustomParser = result => result.Tokens[0].Value is "table" or "text" ? formats[0] : result.Tokens[0].Value,
        };
        return option.AcceptOnlyFromAmong([.. formats.Union(["table", "text"])]);
    }

    /// <summary>Creates an option with one value. If it is repeated, the last value wins, as in kubectl.</summary>
    public static Option<string?> Text(string name, string description, string helpName, params string[] aliases) =>
        new(name, aliases)
        {
            Description = description,
            HelpName = helpName,
            AllowMultipleArgumentsPerToken = true,
        };

    /// <summary>Creates the option that a process also has, with the same name and help text.</summary>
    public static Option<string?> Text(Switch shared) => Text(shared.Name, shared.Help, shared.ValueName ?? "");

    public static Option<string?> Namespace(string description) => Text("--namespace", description, "NAMESPACE", "-n");

    public static Option<bool> AllNamespaces() =>
        Flag("--all-namespaces", "Include all namespaces, even if --namespace is set.", "-A");

    public static Option<string?> Revision() =>
        Text(
            "--revision",
            "Read the directories from this Git revision (branch, tag or SHA) instead of the working tree.",
            "REV"
        );

    public static Option<bool> Flag(string name, string description, params string[] aliases) =>
        new(name, aliases) { Description = description };

    /// <exception cref="CommandException">The value of <c>--timeout</c> is invalid.</exception>
    public static TimeSpan ParseTimeout(string text)
    {
        var timeout = GoDuration.TryParse(text) ?? throw new CommandException($"--timeout {text}: {GoDuration.Hint}");
        if (timeout <= TimeSpan.Zero || timeout > MaxTimeout)
            throw new CommandException($"--timeout {text}: must be more than 0s and at most 7d");
        return timeout;
    }
}
