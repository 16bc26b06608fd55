using System.CommandLine;
using GitOpsKafka.Clients.Git;
using GitOpsKafka.Reconciler;
using GitOpsKafka.Worker;

namespace GitOpsKafka.Cli.Run.Commands;

/// <summary>
/// The options of <c>run</c>. It takes them from the tables of the reconciler and the worker, so it also gets every
/// flag that is added there.
/// </summary>
internal sealed class RunOptions(Command command, CliServices services)
{
    /// <summary>The flags whose name or default differs from that in the processes.</summary>
    private static readonly Switch[] OwnFlags =
    [
        SharedSwitches.PollInterval.WithNote("Defaults to 15s."),
        SharedSwitches.BootstrapServers.WithNote(
            "Defaults to $GITOPSKAFKA_BOOTSTRAP_SERVERS, or else an embedded broker that stores the "
                + "topic in the spool directory."
        ),
        SharedSwitches.Topic.WithNote("Defaults to $GITOPSKAFKA_TOPIC, or else gitopskafka.changes."),
        SharedSwitches.SpoolDirectory.WithNote("Defaults to a directory in the user's local data directory."),
        SharedSwitches.Prune.WithNote("Enabled by default; disable it with --prune=false."),
        // Among the flags of several components, --name would not say what it names.
        WorkerSwitches.Table.All.Single(flag => flag.Name == "--name") with
        {
            Name = "--worker-name",
        },
        new(
            "--webhook-certificate-file",
            "Webhook:CertificateFile",
            "Path to the PEM-encoded serving certificate of the admission webhook. "
                + "If not set, the webhook is disabled.",
            "FILE"
        ),
        new(
            "--webhook-key-file",
            "Webhook:KeyFile",
            "Path to the PEM-encoded private key of the admission webhook.",
            "FILE"
        ),
        new(
            "--webhook-listen",
            "Webhook:Listen",
            "The address and port that the admission webhook listens on. Defaults to 0.0.0.0:9443.",
            "ADDRESS:PORT"
        ),
    ];

    private readonly (Switch Flag, Option Option)[] _flags =
    [
        .. PlainFlags().Select(flag => (flag, AddOption(command, flag))),
    ];

    private readonly Option<string[]> _set = command.AddOption<string[]>(
        "--set",
        "Set a configuration key of all processes. Repeatable. Use it for a key that has no flag.",
        "KEY=VALUE"
    );

    public Option<string?> SettingsFile { get; } =
        command.AddText(
            "--settings-file",
            "Path to a JSON file with configuration keys, such as appsettings.json.",
            "FILE"
        );

    public Option<string?> CheckpointNamespace { get; } =
        command.AddText(
            "--checkpoint-namespace",
            "Sign audit checkpoints, and store them and their key in this namespace.",
            "NAMESPACE"
        );

    private readonly Option<string?> _namespace = command.AddNamespace(SharedSwitches.Namespace.Help);

    private readonly Option<bool> _allNamespaces = command.AddAllNamespaces();

    public Option<string?> Urls { get; } =
        command.AddText(
            "--urls",
            "The address that serves /healthz, /readyz, /metrics and the push webhook. "
                + "Defaults to a free port on localhost.",
            "URL"
        );

    private readonly ServerAddressOption _servers = new(command);

    public PortForwardOption PortForward { get; } = new(command);

    private readonly HelmFlags _helm = new(command, "the repository root");

    /// <summary>Returns the command line as the arguments of a process, such as <c>--Git:Branch=main</c>.</summary>
    /// <exception cref="CommandException">An option is invalid.</exception>
    public string[] ToProcessArguments()
    {
        var helm = _helm.Read();
        List<(string Key, string? Value)> values =
        [
            .. _set.Values.Select(ParsePair),
            .. _flags.Select(entry => (entry.Flag.Setting, ValueOf(entry.Flag, entry.Option))),
            (SharedSwitches.HelmValuesFiles.Setting, helm.ValuesFiles),
            (SharedSwitches.HelmValues.Setting, helm.Values),
            (SharedSwitches.HelmReleaseName.Setting, helm.ReleaseName),
            (SharedSwitches.HelmNamespace.Setting, helm.Namespace),
            (SharedSwitches.Namespace.Setting, _allNamespaces.Value ? "" : _namespace.Value),
        ];
        foreach (var (key, address) in _servers.Read())
        {
            values.Add(($"Kafka:Bootstrap:{key}", address));
            if (ServerAddressOption.IsUrl(address))
                values.Add(($"Kafka:Registries:{key}", address));
        }

        return [.. values.Where(pair => pair.Value is not null).Select(pair => $"--{pair.Key}={pair.Value}")];
    }

    /// <summary>Returns the flags that set one key each, without those that other commands share.</summary>
    private static IEnumerable<Switch> PlainFlags() =>
        ReconcilerSwitches
            .Table.All.Concat(WorkerSwitches.Table.All)
            .Concat(OwnFlags)
            .GroupBy(flag => flag.Setting, (_, flags) => flags.Last(), StringComparer.Ordinal)
            .Where(flag => flag.Name != "--namespace" && !flag.Name.StartsWith("--helm-", StringComparison.Ordinal));

    private static Option AddOption(Command command, Switch flag) =>
        flag.ValueName is null ? command.AddFlag(flag.Name, flag.Help) : command.AddText(flag);

    private static (string Key, string? Value) ParsePair(string pair) =>
        pair.Split('=', 2) is [var name, var value]
        && name.Replace("__", ":", StringComparison.Ordinal) is { } key
        && key.Contains(':')
            ? (key, value)
            : throw new CommandException("--set expects KEY=VALUE, such as Reconciler:ResyncInterval=1m");

    /// <returns>Null if the flag is not set.</returns>
    private string? ValueOf(Switch flag, Option option)
    {
        if (!option.IsSet)
            return null;
        if (option is Option<bool> boolean)
            return boolean.Value.ToString();

        var text = ((Option<string>)option).Value;
        if (flag.ValueName == "DURATION")
        {
            return GoDuration.TryParseSetting(text)?.ToString()
                ?? throw new CommandException($"{flag.Name} {text}: expected a duration such as 15s or 1m");
        }

        var isLocalPath =
            flag == SharedSwitches.Repository
                ? !IsUrl(text)
                : flag.ValueName is "FILE" or "DIR" && flag != SharedSwitches.Path;
        return isLocalPath ? services.FullPath(text) : text;
    }

    // Anything with a host is passed on unchanged, so that validation rejects user:password@host:path without printing
    // it.
    private static bool IsUrl(string repository) =>
        repository.Contains("://", StringComparison.Ordinal)
        || (
            repository.Contains('@', StringComparison.Ordinal)
            && GitUrl.Parse(repository).Transport is not GitTransport.Local
        );
}
