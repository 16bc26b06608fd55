using System.Security.Cryptography;
using GitOpsKafka.Cli.Run.Broker;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Kubernetes.Access;
using GitOpsKafka.Clients.PortForwarding;
using GitOpsKafka.Reconciler;
using GitOpsKafka.Webhook;
using GitOpsKafka.Worker;
using Microsoft.Extensions.Configuration;

namespace GitOpsKafka.Cli.Run.Commands;

/// <summary>
/// The configuration of <c>run</c>, which has the same sources and precedence as that of the processes. It also owns
/// the embedded broker that is used if no Kafka is configured for the event topic.
/// </summary>
internal sealed class RunSettings : IAsyncDisposable
{
    private const string ImplicitFile = "appsettings.json";

    private readonly string? _file;
    private readonly string[] _arguments;
    private readonly Dictionary<string, string?> _defaults = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, string?> _variables = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, string?> _overrides = new(StringComparer.OrdinalIgnoreCase);
    private EmbeddedBroker? _broker;

    private RunSettings(string[] arguments, string? file, CliServices services)
    {
        _arguments = arguments;
        _file = file is null ? null : services.FullPath(file);
        foreach (var name in services.VariableNames())
            _variables[name.Replace("__", ":", StringComparison.Ordinal)] = services.Environment(name);
        if (services.Variable("GITOPSKAFKA_BOOTSTRAP_SERVERS") is { Length: > 0 } bootstrap)
            _variables[SharedSwitches.BootstrapServers.Setting] = bootstrap;
        if (services.Variable("GITOPSKAFKA_TOPIC") is { Length: > 0 } topic)
            _variables[SharedSwitches.Topic.Setting] = topic;
    }

    /// <summary>The address that serves health checks and push webhooks. Port 0 selects a free port.</summary>
    public string Urls { get; private init; } = "";

    public PortForwardMode PortForward { get; private init; }

    /// <summary>The namespace of the audit checkpoint and its key; null for that of the installation.</summary>
    public string? CheckpointNamespace { get; private init; }

    public bool HasWebhook { get; private set; }

    /// <summary>The connection to the embedded event topic, with its password; null if Kafka has the topic.</summary>
    public BusOptions? EmbeddedTopic { get; private set; }

    /// <exception cref="CommandException">An option is invalid.</exception>
    public static RunSettings Read(RunOptions options, CliServices services)
    {
        var file = options.SettingsFile.Value;
        if (file is null)
            WarnAboutImplicitFile(services);
        else if (!File.Exists(services.FullPath(file)))
            throw new CommandException($"--settings-file {file}: no such file");
        var settings = new RunSettings(options.ToProcessArguments(), file, services)
        {
            Urls = options.Urls.Value ?? "http://127.0.0.1:0",
            PortForward = options.PortForward.Read(),
            CheckpointNamespace = options.CheckpointNamespace.Value,
        };

        using var given = new ConfigurationManager();
        settings.AddTo(given);
        settings.CompleteWebhook(given);
        settings.CompleteEventTopic(given, services);
        if (!string.IsNullOrEmpty(given[SharedSwitches.Repository.Setting]))
            settings._defaults[SharedSwitches.PollInterval.Setting] = "15s";

        // An empty value overrides the other sources, and the components expect null for all namespaces.
        if (given[SharedSwitches.Namespace.Setting] is "")
            settings._overrides[SharedSwitches.Namespace.Setting] = null;
        return settings;
    }

    /// <summary>Adds all sources to the configuration of a host.</summary>
    /// <exception cref="CommandException">The settings file is not valid JSON.</exception>
    public void AddTo(ConfigurationManager configuration)
    {
        // The webhook's builder has added the files of the working directory.
        foreach (var source in configuration.Sources.OfType<FileConfigurationSource>().ToList())
            configuration.Sources.Remove(source);
        configuration.AddInMemoryCollection(_defaults);
        try
        {
            if (_file is not null)
                configuration.AddJsonFile(_file);
        }
        catch (InvalidDataException invalid)
        {
            throw new CommandException($"{_file}: {invalid.GetBaseException().Message}", invalid);
        }

        configuration.AddInMemoryCollection(_variables);
        configuration.AddProcessSettings(_arguments, ReconcilerSwitches.Table);
        configuration.AddInMemoryCollection(_overrides);
    }

    public ValueTask DisposeAsync() => _broker?.DisposeAsync() ?? ValueTask.CompletedTask;

    /// <summary>
    /// Unlike the processes, <c>run</c> reads no file that the user has not named. Its working directory is often the
    /// repository, so an unsigned commit could otherwise configure the process that verifies it.
    /// </summary>
    private static void WarnAboutImplicitFile(CliServices services)
    {
        var path = services.FullPath(ImplicitFile);
        var text = File.Exists(path) ? File.ReadAllText(path) : "";
        var sections = ReconcilerSwitches
            .Table.Sections.Concat(WorkerSwitches.Table.Sections)
            .Concat(WebhookSwitches.Table.Sections);
        if (sections.Any(section => text.Contains($"\"{section.Name}", StringComparison.OrdinalIgnoreCase)))
            services.Console.Warn($"{ImplicitFile} is ignored; to use it, add --settings-file {ImplicitFile}");
    }

    private void CompleteWebhook(ConfigurationManager given)
    {
        var (certificate, key) = (given["Webhook:CertificateFile"], given["Webhook:KeyFile"]);
        HasWebhook = (certificate ?? key ?? given["Webhook:Listen"]) is not null;
        if (HasWebhook && (certificate is null || key is null))
            throw new CommandException("the webhook requires both --webhook-certificate-file and --webhook-key-file");

        // --urls serves the health of the whole process, and shutdown has no other webhook replica to wait for.
        _defaults["Webhook:HealthPort"] = "0";
        _defaults["Webhook:GracePeriod"] = "0s";
    }

    private void CompleteEventTopic(ConfigurationManager given, CliServices services)
    {
        var bus = given.GetSection("Bus").Get<BusOptions>() ?? new BusOptions();
        var isEmbedded = string.IsNullOrEmpty(bus.BootstrapServers) && !given.UsesEventCluster();
        if (isEmbedded && FindSettingThatNeedsKafka(given) is { } setting)
            throw new CommandException($"{setting} requires --bootstrap-servers");

        var spool = bus.SpoolDirectory;
        if (string.IsNullOrEmpty(spool))
            spool = Path.Combine(DataDirectory(), isEmbedded ? EmbeddedFolder(given) : "spool");
        _overrides[SharedSwitches.SpoolDirectory.Setting] = spool;
        if (!isEmbedded)
            return;

        try
        {
            _broker = new EmbeddedBroker(services.Time, bus.Topic, services.FullPath(Path.Combine(spool, "topic")));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new CommandException(
                $"cannot open the audit log: {failure.Message.TrimEnd('.')}; each process needs a writable "
                    + "--spool-directory of its own",
                failure
            );
        }

        EmbeddedTopic = _broker.CreateOptions(spool);
        foreach (var (key, value) in AllInOne.ConfigurationOf(EmbeddedTopic))
            _overrides[key] = value;
    }

    private static string? FindSettingThatNeedsKafka(ConfigurationManager given)
    {
        // Workers divide their work through the event topic, so with one topic each, all would own every resource.
        if (given.GetValue<bool>("LeaderElection:Enabled"))
            return "LeaderElection:Enabled";
        return given.GetSection("Bus:Kafka").GetChildren().FirstOrDefault()?.Path;
    }

    /// <summary>
    /// Each API server has a log of its own, so that no worker applies the requests of another cluster.
    /// </summary>
    private static string EmbeddedFolder(ConfigurationManager given)
    {
        var target = KubeconfigLoader.Load(
            given[SharedSwitches.Kubeconfig.Setting],
            given[SharedSwitches.Context.Setting],
            ClientEnvironment.Current
        );
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes(target.Server.AbsoluteUri));
        return Path.Combine("events", Convert.ToHexStringLower(hash)[..16]);
    }

    private static string DataDirectory() =>
        Path.Combine(
            Environment.GetFolderPath(
                Environment.SpecialFolder.LocalApplicationData,
                Environment.SpecialFolderOption.Create
            ),
            "gitopskafka"
        );
}
