using System.CommandLine;

namespace GitOpsKafka.Cli;

/// <summary>
/// Declares the options and arguments of a command. The help lists them in the order of their declaration.
/// </summary>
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
    public static Option<string> AddOutput(this Command command, params string[] formats)
    {
        var option = new Option<string>("--output", "-o")
        {
            Description = "The output format.",
            HelpName = string.Join('|', formats),
            DefaultValueFactory = _ => formats[0],
            CustomParser = result => result.Tokens[0].Value is "table" or "text" ? formats[0] : result.Tokens[0].Value,
        };
        return command.Declare(option.AcceptOnlyFromAmong([.. formats.Union(["table", "text"])]));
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

    public static Option<string?> AddText(
        this Command command,
        string name,
        string description,
        string helpName,
        params string[] aliases
    ) => command.Declare(Text(name, description, helpName, aliases));

    public static Option<string?> AddText(this Command command, Switch shared) => command.Declare(Text(shared));

    public static Option<string?> AddNamespace(this Command command, string description) =>
        command.Declare(Namespace(description));

    public static Option<bool> AddAllNamespaces(this Command command) =>
        command.AddFlag("--all-namespaces", "Include all namespaces, even if --namespace is set.", "-A");

    public static Option<string?> AddRevision(this Command command) =>
        command.AddText(
            "--revision",
            "Read the directories from this Git revision (branch, tag or SHA) instead of the working tree.",
            "REV"
        );

    public static Option<bool> AddFlag(
        this Command command,
        string name,
        string description,
        params string[] aliases
    ) => command.Declare(new Option<bool>(name, aliases) { Description = description });

    /// <param name="choices">The allowed values. The first is the default.</param>
    public static Option<string> AddChoice(
        this Command command,
        string name,
        string description,
        params string[] choices
    ) =>
        command
            .AddOption<string>(name, description, string.Join('|', choices))
            .WithDefault(choices[0])
            .AcceptOnlyFromAmong(choices);

    public static Option<T> AddOption<T>(
        this Command command,
        string name,
        string description,
        string helpName,
        params string[] aliases
    ) => command.Declare(new Option<T>(name, aliases) { Description = description, HelpName = helpName });

    public static Option<T> WithDefault<T>(this Option<T> option, T value)
    {
        option.DefaultValueFactory = _ => value;
        return option;
    }

    public static Argument<string> AddArgument(this Command command, string name, string description) =>
        command.Declare(new Argument<string>(name) { Description = description });

    public static Argument<string?> AddOptionalArgument(this Command command, string name, string description) =>
        command.Declare(new Argument<string?>(name) { Description = description, Arity = ArgumentArity.ZeroOrOne });

    public static Argument<string[]> AddArgumentList(this Command command, string name, string description) =>
        command.Declare(new Argument<string[]>(name) { Description = description, Arity = ArgumentArity.ZeroOrMore });

    public static Argument<T> WithDefault<T>(this Argument<T> argument, T value)
    {
        argument.DefaultValueFactory = _ => value;
        return argument;
    }

    public static Argument<T> WithCompletions<T>(this Argument<T> argument, Func<IEnumerable<string>> listValues)
    {
        argument.CompletionSources.Add(_ => listValues());
        return argument;
    }

    public static Option<T> Declare<T>(this Command command, Option<T> option)
    {
        command.Add(option);
        return option;
    }

    /// <summary>Adds subcommands that also accept the options that the command has so far.</summary>
    public static void ShareOptionsWith(this Command command, params Command[] subcommands)
    {
        foreach (var option in command.Options)
            option.Recursive = true;
        foreach (var subcommand in subcommands)
            command.Add(subcommand);
    }

    /// <exception cref="CommandException">The value of <c>--timeout</c> is invalid.</exception>
    public static TimeSpan ParseTimeout(string text)
    {
        var timeout = GoDuration.TryParse(text) ?? throw new CommandException($"--timeout {text}: {GoDuration.Hint}");
        if (timeout <= TimeSpan.Zero || timeout > MaxTimeout)
            throw new CommandException($"--timeout {text}: must be more than 0s and at most 7d");
        return timeout;
    }

    private static Argument<T> Declare<T>(this Command command, Argument<T> argument)
    {
        command.Add(argument);
        return argument;
    }
}
