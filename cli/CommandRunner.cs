using System.CommandLine;
using System.CommandLine.Invocation;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Cli.Usage;
using GitOpsKafka.Clients.Kubernetes.Access;

namespace GitOpsKafka.Cli;

/// <summary>
/// Parses the arguments, runs the command and returns its exit code. This is the only place that turns exceptions into
/// exit codes.
/// </summary>
internal static class CommandRunner
{
    // An argument that starts with @ is a revision or a user name, never a response file.
    private static readonly ParserConfiguration ParserSettings = new() { ResponseFileTokenReplacer = null };

    /// <summary>
    /// How long a command may run after Ctrl+C or SIGTERM. <c>demo --cluster</c> deletes its brokers, and <c>run</c>
    /// finishes its current step.
    /// </summary>
    private static readonly TimeSpan ShutdownTimeout = TimeSpan.FromMinutes(5);

    private static readonly string[] WithoutCluster =
    [
        "These commands need no cluster:",
        "  gitopskafka plan --base HEAD              previews your edits since a Git revision",
        "  gitopskafka demo --serve --repository .   runs your repository on a simulated cluster",
    ];

    public static async Task<int> InvokeAsync(string[] args, CliServices services, CancellationToken cancellationToken)
    {
        var (parsed, unusedOptions) = Parse(RootCommandFactory.Create(services), args);
        if (ErrorsOf(parsed) is { Count: > 0 } errors)
            return ReportUsageErrors(errors, parsed.CommandResult.Command, services.Console);
        foreach (var option in unusedOptions.Where(option => parsed.GetResult(option) is not null))
            services.Console.Warn(
                $"{option.Name} has no effect on '{CommandPath.AsTyped(parsed.CommandResult.Command)}'"
            );
        ProgramCommand.Of(parsed.CommandResult.Command).Parsed = parsed;
        try
        {
            return await parsed.InvokeAsync(CreateInvocation(services.Console), cancellationToken);
        }
        catch (OperationCanceledException)
        {
            return ExitCode.Canceled;
        }
        catch (Exception exception)
        {
            var lines = parsed.GetValue<bool>(CommonOptions.VerboseName)
                ? [.. TerminalText.LinesOf(exception)]
                : (exception as CommandException)?.Lines ?? [FailureMessages.Describe(exception)];
            services.Console.NoteError(lines[0]);
            foreach (var line in lines.Skip(1))
                services.Console.Note(line);
            foreach (var line in KubeconfigLoader.IsMissing(exception) ? WithoutCluster : [])
                services.Console.Note(line);
            return ExitCode.Error;
        }
    }

    /// <summary>Returns the usage errors. Help and shell completion work even if the command line has errors.</summary>
    public static IReadOnlyList<string> ErrorsOf(ParseResult parsed) =>
        parsed.Action is ParseErrorAction || parsed.Action == parsed.CommandResult.Command.Action
            ? UsageErrors.Of(parsed)
            : [];

    /// <summary>
    /// Parses the arguments, and also returns the global options that the commands accept but ignore.
    /// </summary>
    public static (ParseResult Parsed, List<Option> UnusedOptions) Parse(RootCommand root, string[] args)
    {
        // Shell completion must not offer the global options that have no effect.
        if (args is [var first, ..] && first.StartsWith("[suggest", StringComparison.Ordinal))
            return (root.Parse(args, ParserSettings), []);
        var unusedOptions = GlobalOptions.AddUnused(root);
        var ordered = GlobalOptions.MoveBehindCommand(root, args);
        return (root.Parse(ordered.Length == 0 ? ["--help"] : ordered, ParserSettings), unusedOptions);
    }

    private static InvocationConfiguration CreateInvocation(CliConsole console) =>
        new()
        {
            Output = console.Output,
            Error = console.Error,
            EnableDefaultExceptionHandler = false,
            ProcessTerminationTimeout = ShutdownTimeout,
        };

    private static int ReportUsageErrors(IEnumerable<string> errors, Command command, CliConsole console)
    {
        foreach (var error in errors)
            console.NoteError(error);
        console.Note($"See '{CommandPath.AsTyped(command)} --help' for usage.");
        return ExitCode.Error;
    }
}
