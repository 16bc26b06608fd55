namespace GitOpsKafka.Cli.Install;

/// <summary>The values that the user passed. A value that is null keeps its installed value. Immutable.</summary>
/// <param name="Settings">The configuration keys to change, in order. An empty value removes a key.</param>
/// <param name="EventTopicSecret">The Secret with the client properties of an external Kafka.</param>
internal sealed record InstallRequest(
    string Namespace,
    string? Image,
    string? PullSecret,
    IReadOnlyList<KeyValuePair<string, string>> Settings,
    KubeObject? EventTopicSecret
)
{
    public bool AllowsDowngrade { get; init; }

    public bool? HasArbitraryUserId { get; init; }

    /// <summary>Returns the error for a configuration key that no process reads, or null.</summary>
    public Func<string, string?> CheckKey { get; init; } = _ => null;

    /// <summary>Returns the values to install.</summary>
    /// <param name="installed">The values of the existing installation, or null if there is none.</param>
    /// <param name="version">The version of the CLI.</param>
    /// <exception cref="CommandException">The request is a downgrade, or is inconsistent.</exception>
    public InstallConfig ApplyTo(InstallConfig? installed, string version)
    {
        if (installed is not null && !AllowsDowngrade && IsNewer(installed.Version, version))
            throw new CommandException(
                $"version {installed.Version} is installed, and this CLI has version {version}; "
                    + "upgrade the CLI, or pass --allow-downgrade"
            );
        var config = installed?.UpgradeTo(version) ?? InstallConfig.Default(Namespace, version);
        if (Image is not null)
            config = config.WithImage(Image);
        foreach (var (key, value) in Settings)
            config = config.WithSetting(key, value);

        // A process would not start with the key, which can also come from the installed values.
        foreach (var key in config.Settings.Keys)
        {
            if (CheckKey(key.Replace("__", ":", StringComparison.Ordinal)) is { } error)
                throw new CommandException($"{error} (to remove an installed key, pass --set {key}=)");
        }

        if (EventTopicSecret is not null && !config.HasExternalKafka)
            throw new CommandException(
                "--kafka-config applies only to an external Kafka; also pass --bootstrap-servers"
            );
        return config with
        {
            PullSecret = PullSecret ?? config.PullSecret,
            HasArbitraryUserId = HasArbitraryUserId ?? config.HasArbitraryUserId,
        };
    }

    /// <summary>Compares two versions without their prerelease labels.</summary>
    private static bool IsNewer(string left, string right) =>
        Version.TryParse(left.Split('-')[0], out var first)
        && Version.TryParse(right.Split('-')[0], out var second)
        && first > second;
}
