using System.CommandLine;
using System.Text.RegularExpressions;
using GitOpsKafka.Cli.Audit;
using GitOpsKafka.Reconciler;
using GitOpsKafka.Ui.Hosting;
using GitOpsKafka.Webhook;
using GitOpsKafka.Worker;

namespace GitOpsKafka.Cli.Install.Commands;

/// <summary>The flags that <c>install</c> and <c>bootstrap</c> share.</summary>
internal sealed partial class InstallOptions(Command command, CliServices services)
{
    private const string KafkaPrefix = "Bus__Kafka__";

    /// <summary>The directory at which the pods mount <see cref="InstallSecrets.EventTopic"/>.</summary>
    private const string MountPath = "/etc/gitopskafka/bus";

    private readonly Option<string?> _image = command.AddText(
        "--image",
        "The container image of GitOpsKafka. Defaults to gitopskafka. Without a tag, the version of the CLI is used.",
        "IMAGE"
    );
    private readonly Option<string?> _pullSecret = command.AddText(
        "--image-pull-secret",
        "The name of an existing image pull Secret in the namespace.",
        "NAME"
    );
    private readonly Option<string?> _bootstrapServers = command.AddText(
        SharedSwitches.BootstrapServers.WithNote("By default, GitOpsKafka provisions its own cluster.")
    );
    private readonly Option<string?> _topic = command.AddText(SharedSwitches.Topic);
    private readonly Option<string?> _kafkaConfig = command.AddText(
        "--kafka-config",
        "Path to the properties file of a librdkafka or Java client, with properties such as security.protocol and sasl.*. "
            + "The properties and the files that they name are stored in a Secret.",
        "FILE"
    );
    private readonly Option<string[]> _set = command.AddOption<string[]>(
        "--set",
        "Set a configuration key of all processes. Repeatable. An empty value removes the key.",
        "KEY=VALUE"
    );
    private readonly Option<bool> _arbitraryUserId = command.AddFlag(
        "--arbitrary-user-id",
        "Omit the user and group IDs of all pods, so that the platform can assign them. This is the default for a new "
            + "installation on OpenShift. To use fixed IDs, pass --arbitrary-user-id=false."
    );
    private readonly Option<bool> _allowDowngrade = command.AddFlag(
        "--allow-downgrade",
        "Replace a newer version. The API server drops the fields that the older CRDs do not have."
    );

    public TargetOptions Target { get; } = new(command, services, hasTimeout: true);

    /// <summary>Reads the flags and the files that they name.</summary>
    /// <exception cref="CommandException">A flag or a file is invalid.</exception>
    public InstallRequest Read()
    {
        var installNamespace = Target.ReadNamespace();
        var image = _image.Value;
        if (image is not null && !ImagePattern().IsMatch(image))
            throw new CommandException("--image must be an image name, such as registry.example.com/gitopskafka:TAG");

        var settings = _set.Values.Select(ParseSetting).ToList();
        KubeObject? secret = null;
        var servers = _bootstrapServers.Value;
        if (_kafkaConfig.Value is { } file)
        {
            var path = services.FullPath(file);
            var text = Encoding.UTF8.GetString(InstallSecrets.ReadFile(_kafkaConfig.Name, path));
            var properties = KafkaProperties.Parse(file, text);
            properties.Remove(KafkaProperties.BootstrapServers, out var serversInFile);
            servers ??= serversInFile;
            secret = InstallSecrets.Create(installNamespace, InstallSecrets.EventTopic, ToEntries(properties));
        }

        if (servers is not null)
            settings.Add(KeyValuePair.Create(InstallConfig.BootstrapServersKey, servers));
        if (_topic.Value is { } topic)
            settings.Add(KeyValuePair.Create("Bus__Topic", topic));
        var keys = new ConfigurationKeys(
            ReconcilerSwitches.Table,
            WorkerSwitches.Table,
            WebhookSwitches.Table,
            ConsoleSwitches.Table
        );
        return new InstallRequest(installNamespace, image, _pullSecret.Value, settings, secret)
        {
            CheckKey = key => keys.Check(key, isOnlyForUs: true),
            AllowsDowngrade = _allowDowngrade.Value,
            HasArbitraryUserId = _arbitraryUserId.IsSet ? _arbitraryUserId.Value : null,
        };
    }

    /// <summary>Parses <c>KEY=VALUE</c>. An error never contains the value, because it may be a secret.</summary>
    private static KeyValuePair<string, string> ParseSetting(string text)
    {
        var parts = text.Split('=', 2);
        var key = parts[0].Replace(":", "__", StringComparison.Ordinal);
        if (parts.Length < 2 || !KeyPattern().IsMatch(key))
            throw new CommandException("--set expects KEY=VALUE, such as Reconciler:ResyncInterval=1m");
        if (SecretKeyPattern().IsMatch(key))
            throw new CommandException(
                $"--set would store {parts[0]} in a ConfigMap; pass it in --kafka-config instead"
            );
        var isRepository = key.Equals(InstallManifests.RepositoryKey, StringComparison.OrdinalIgnoreCase);
        if (isRepository && parts[1].Length > 0 && !SourceOptions.IsUrlWithoutSecrets(parts[1]))
            throw new CommandException(
                $"--set {parts[0]} is stored in a ConfigMap, so it must be a clone URL without a password or token; "
                    + "for a private repository, run 'gitopskafka bootstrap' with --repo and --token-file"
            );
        return KeyValuePair.Create(key, parts[1]);
    }

    /// <summary>Converts properties to the entries of the Secret, and adds the local files that they name.</summary>
    private Dictionary<string, byte[]> ToEntries(Dictionary<string, string> properties)
    {
        var entries = new Dictionary<string, byte[]>(StringComparer.Ordinal);
        foreach (var (name, value) in properties)
        {
            if (!PropertyPattern().IsMatch(name))
                throw new CommandException(
                    "--kafka-config: a line does not start with the name of a librdkafka property"
                );
            var setting = value;
            // librdkafka takes "probe" as a request to search the CA stores of the system.
            if (name.EndsWith(".location", StringComparison.Ordinal) && value is not ("probe" or ""))
            {
                var fileName = $"{name}.file";
                entries[fileName] = InstallSecrets.ReadFile($"--kafka-config: {name}", services.FullPath(value));
                setting = $"{MountPath}/{fileName}";
            }

            entries[KafkaPrefix + name] = Encoding.UTF8.GetBytes(setting);
        }

        return entries;
    }

    [GeneratedRegex(@"^[A-Za-z0-9][A-Za-z0-9._:/-]*(@[a-z0-9]+:[0-9a-f]+)?\z", RegexOptions.ExplicitCapture)]
    private static partial Regex ImagePattern();

    [GeneratedRegex(@"^[A-Za-z][A-Za-z0-9._-]*\z")]
    private static partial Regex KeyPattern();

    [GeneratedRegex(@"^[a-z][a-z0-9._]*\z")]
    private static partial Regex PropertyPattern();

    [GeneratedRegex(
        $@"^{KafkaPrefix}.*(password|passphrase|secret|key\.pem|jaas|keystore\.key|session\.token)",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture
    )]
    private static partial Regex SecretKeyPattern();
}
