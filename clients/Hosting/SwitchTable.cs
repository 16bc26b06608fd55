using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Clients.Hosting;

/// <summary>The command-line options of a process and the configuration keys that they set. Immutable.</summary>
/// <param name="Program">The name of the process, such as <c>gitopskafka-worker</c>.</param>
/// <param name="Purpose">A one-line description of the process.</param>
public sealed record SwitchTable(string Program, string Purpose, ImmutableArray<Switch> All)
{
    /// <summary>The options that the ASP.NET Core host handles.</summary>
    private static readonly string[] HostSwitches = ["--environment", "--contentRoot", "--applicationName", "--urls"];

    /// <summary>The configuration sections that the process reads, each with the class of its options.</summary>
    public ImmutableArray<(string Name, Type Options)> Sections { get; init; } = [];

    /// <summary>The names of the options that most users need. The help lists them first.</summary>
    public ImmutableArray<string> Common { get; init; } = [];

    public string Help => string.Join('\n', HelpLines());

    /// <summary>The configuration key of each option, by its name.</summary>
    public Dictionary<string, string> Mappings =>
        All.ToDictionary(option => option.Name, option => option.Setting, StringComparer.Ordinal);

    public static bool IsHelpRequested(string[] args) =>
        args is ["help"] || args.Any(arg => arg is "--help" or "-h" or "-?");

    /// <summary>
    /// Returns the first unknown option, or null if there is none. Full configuration keys contain a colon, and
    /// <see cref="ConfigurationKeys"/> checks them.
    /// </summary>
    public string? FindUnknownSwitch(string[] args) =>
        args.Where(IsSwitch)
            .Select(arg => arg.Split('=')[0])
            .FirstOrDefault(name => !name.Contains(':') && !HostSwitches.Contains(name) && Find(name) is null);

    /// <summary>Describes the first error in the command line, or returns null if there is none.</summary>
    public string? FindUsageError(string[] args)
    {
        if (FindUnknownSwitch(args) is { } unknown)
        {
            return WordSuggestion.FindRelated(unknown, Mappings.Keys) is { } closest
                ? $"unknown option {unknown}; did you mean {closest}?"
                : $"unknown option {unknown}; run {Program} --help to list the options";
        }

        // The configuration provider would ignore a last option without a value, or take the next option as its value.
        foreach (var (index, arg) in args.Index())
        {
            var hasValue = index + 1 < args.Length && !IsSwitch(args[index + 1]);
            if (!hasValue && Find(arg) is { ValueName: { } valueName })
                return $"option {arg} requires a value: {arg} {valueName}";
            if (!hasValue && IsSwitch(arg) && arg.Contains(':') && !arg.Contains('='))
                return $"option {arg} requires a value: {arg}=VALUE";

            // The provider would also ignore an option with one dash, as programs in Go accept it.
            if (Find($"-{arg.Split('=')[0]}") is { } meant)
                return $"unknown option {arg.Split('=')[0]}; did you mean {meant.Name}?";
        }

        return null;
    }

    /// <summary>Returns the arguments with <c>=true</c> appended to each Boolean option that has no value.</summary>
    public string[] WithBooleanValues(string[] args)
    {
        var completed = args.ToArray();
        foreach (var (index, arg) in args.Index())
        {
            var hasValue = index + 1 < args.Length && !IsSwitch(args[index + 1]);
            if (!hasValue && Find(arg) is { ValueName: null })
                completed[index] = $"{arg}=true";
        }

        return completed;
    }

    /// <summary>
    /// Adds the flag and the environment variable to the failure of a required option. The validators that .NET
    /// generates report only a text, which starts with the name of the property.
    /// </summary>
    /// <param name="options">The class of the options that failed.</param>
    public string WithRemedy(Type options, string failure)
    {
        var section = Sections.FirstOrDefault(known => known.Options == options).Name;
        var option = All.FirstOrDefault(candidate => candidate.Setting == $"{section}:{failure.Split(':')[0]}");
        if (option is null || !failure.EndsWith(" is required.", StringComparison.Ordinal))
            return failure;
        return $"{failure} Set {option.Name} or {option.Setting.Replace(":", "__", StringComparison.Ordinal)}.";
    }

    private static bool IsSwitch(string arg) => arg.StartsWith("--", StringComparison.Ordinal);

    private Switch? Find(string name) => All.FirstOrDefault(option => option.Name == name);

    private IEnumerable<string> HelpLines()
    {
        var isCommon = All.ToLookup(
            option => Common.Contains(option.Name),
            option => ($"{option.Name} {option.ValueName}".TrimEnd(), option.Help)
        );
        var variable = All[0].Setting.Replace(":", "__", StringComparison.Ordinal);
        return
        [
            $"{Program}: {Purpose}",
            "",
            "Common options:",
            .. HelpText.Table([.. isCommon[true]]),
            "",
            "Other options:",
            .. HelpText.Table([.. isCommon[false]]),
            "",
            $"You can also set each option in appsettings.json or as an environment variable, such as {variable}.",
            "To set a configuration key that has no option, use its full name: --Bus:Kafka:sasl.mechanism PLAIN",
            "Durations have the form 30s, 5m, 1h30m or 7d.",
        ];
    }
}

/// <summary>One command-line option. Immutable.</summary>
/// <param name="Name">The option as the user types it, such as <c>--repository</c>.</param>
/// <param name="Setting">The configuration key that it sets, such as <c>Git:Url</c>.</param>
/// <param name="ValueName">The placeholder for the value in the help; null for a Boolean option.</param>
public sealed record Switch(string Name, string Setting, string Help, string? ValueName = "VALUE")
{
    /// <summary>Returns the option with a sentence added to its help, such as the default in one command.</summary>
    public Switch WithNote(string note) => this with { Help = $"{Help} {note}" };
}
