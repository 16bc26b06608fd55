using System.Collections.Immutable;

namespace GitOpsKafka.Adapters.Hosting;

/// <summary>The command-line options of a process and the configuration keys that they set. Immutable.</summary>
/// <param name="Program">The name of the process, such as <c>gitopskafka-worker</c>.</param>
/// <param name="Purpose">A one-line description of the process.</param>
public sealed record SwitchTable(string Program, string Purpose, ImmutableArray<Switch> All)
{
    /// <summary>The options that the ASP.NET Core host handles.</summary>
    private static readonly string[] HostSwitches = ["--environment", "--contentRoot", "--applicationName", "--urls"];

    public string Help =>
        $"{Program}: {Purpose}\n\n"
        + string.Join('\n', All.Select(option => $"  {option.Name, -26} {option.Help}"))
        + "\n\nYou can also set each option in appsettings.json or as an environment variable, such as "
        + $"{All[0].Setting.Replace(":", "__")}.\n"
        + "To set a configuration key that has no option, use its full name: --Bus:Kafka:sasl.mechanism PLAIN";

    public Dictionary<string, string> Mappings =>
        All.ToDictionary(option => option.Name, option => option.Setting, StringComparer.Ordinal);

    public static bool IsHelpRequested(string[] args) => args.Any(arg => arg is "--help" or "-h" or "-?");

    /// <summary>
    /// Returns the first unknown option, or null if there is none. Full configuration keys contain a colon and are not
    /// checked.
    /// </summary>
    public string? FindUnknownSwitch(string[] args) =>
        args.Where(arg => arg.StartsWith("--", StringComparison.Ordinal))
            .Select(arg => arg.Split('=')[0])
            .FirstOrDefault(name =>
                !name.Contains(':') && !HostSwitches.Contains(name) && !All.Any(option => option.Name == name)
            );
}

/// <summary>One command-line option. Immutable.</summary>
/// <param name="Name">The option as the user types it, such as <c>--repository</c>.</param>
/// <param name="Setting">The configuration key that it sets, such as <c>Git:Url</c>.</param>
public sealed record Switch(string Name, string Setting, string Help);
