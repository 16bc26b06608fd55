using System.CommandLine;
using GitOpsKafka.Cli.Import.Live;

namespace GitOpsKafka.Cli.Import.Commands;

/// <summary><c>import --from kafka</c> describes live servers with manifests whose plan is empty.</summary>
internal sealed class KafkaSource(Command command, CliServices services) : IImportSource
{
    private const string DefaultNamespace = "kafka";
    private const string DefaultName = "external";
    private const string DefaultTimeout = "1m";

    private readonly KafkaImport _kafka = new(command, services);
    private readonly ServiceOptions _registry = new(command, "registry", "the schema registry", services);
    private readonly ServiceOptions _connect = new(command, "connect", "the Connect cluster", services);

    private readonly Option<string?> _name = command.AddText(
        "--name",
        $"The name of the resources for the imported servers. Defaults to {DefaultName}.",
        "NAME"
    );

    private readonly Option<string?> _mode = command
        .AddText(
            "--mode",
            "The mode of the imported servers. Defaults to Observe, which writes nothing.",
            "Observe|Manage"
        )
        .AcceptOnlyFromAmong(Enum.GetNames<ManagementMode>());

    private readonly Option<string[]> _includes = command.AddOption<string[]>(
        "--include",
        "Import only the objects whose name matches this glob. The prefix topic/, user/, subject/ or connector/ "
            + "limits it to one type. Can be repeated.",
        "PATTERN"
    );

    private readonly Option<string[]> _excludes = command.AddOption<string[]>(
        "--exclude",
        "Skip the objects that match, even if they match --include. Can be repeated.",
        "PATTERN"
    );

    private readonly Option<string?> _timeout = command.AddText(
        "--timeout",
        $"The maximum time to wait. It applies to each request to an imported server. Defaults to {DefaultTimeout}.",
        "DURATION"
    );

    public string Name => "kafka";

    public async Task<ImportResult> ReadAsync(string? @namespace, CancellationToken cancellationToken)
    {
        var (registry, connect) = (_registry.Read(), _connect.Read());
        if (!_kafka.IsRequested() && registry is null && connect is null)
        {
            throw new CommandException(
                "specify what to import with --bootstrap-servers, --kafka-config, --registry-url or --connect-url"
            );
        }

        var scope = ReadScope(@namespace ?? DefaultNamespace);
        var timeout = ReadTimeout();

        var result = new ImportResult();
        result.NextSteps.Add(
            new NextStep("Create the namespace if it does not exist.", $"kubectl create namespace {scope.Namespace}")
        );
        if (_kafka.IsRequested())
            await _kafka.AddAsync(scope, timeout, result, cancellationToken);
        var serviceImport = new ServiceImport(scope, timeout, services.Time, result);
        if (registry is not null)
            await serviceImport.AddRegistryAsync(registry, cancellationToken);
        if (connect is not null)
            await serviceImport.AddConnectAsync(connect, cancellationToken);

        result.Notes.AddRange(scope.Filter.Unmatched.Select(option => $"{option} matched nothing."));
        result.NextSteps.Add(new NextStep("Review the files, commit them and push the commit."));
        result.NextSteps.Add(
            new NextStep("In the repository, check that the plan is empty.", "gitopskafka plan . --with-kafka")
        );
        if (scope.Mode == ManagementMode.Observe)
            result.NextSteps.Add(new NextStep("To apply later commits to the servers, set spec.mode to Manage."));
        return result;
    }

    private ImportScope ReadScope(string @namespace)
    {
        var name = _name.Value ?? DefaultName;
        if (!ResourceNames.IsValidLabel(name))
            throw new CommandException($"--name {name}: must be at most 63 lowercase letters, digits and '-'");
        return new ImportScope(
            @namespace,
            name,
            _mode.Value is { } mode ? Enum.Parse<ManagementMode>(mode) : ManagementMode.Observe,
            new NameFilter(_includes.Values, _excludes.Values)
        );
    }

    private TimeSpan ReadTimeout()
    {
        var text = _timeout.Value ?? DefaultTimeout;
        var timeout = GoDuration.TryParse(text) ?? throw new CommandException($"--timeout {text}: {GoDuration.Hint}");
        return timeout >= TimeSpan.FromSeconds(1) && timeout <= TimeSpan.FromHours(1)
            ? timeout
            : throw new CommandException($"--timeout {text}: must be between 1s and 1h");
    }
}
