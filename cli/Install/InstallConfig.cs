namespace GitOpsKafka.Cli.Install;

/// <summary>
/// The values from which the manifests are rendered. A ConfigMap records them, so that an upgrade can keep the values
/// that the user does not pass again. They contain no secrets. Immutable.
/// </summary>
/// <param name="Version">The version of the CLI that rendered the manifests.</param>
/// <param name="PullSecret">The image pull Secret; empty if there is none.</param>
/// <param name="Settings">Configuration keys in the format of environment variables, such as <c>Bus__Topic</c>.</param>
internal sealed record InstallConfig(
    string Namespace,
    string Version,
    string Image,
    string PullSecret,
    ImmutableSortedDictionary<string, string> Settings
)
{
    public const string DefaultNamespace = "gitopskafka";

    public const string BootstrapServersKey = "Bus__BootstrapServers";

    private const string ArbitraryUserIdKey = "arbitraryUserId";

    private const string DefaultRepository = "gitopskafka";

    private static readonly ImmutableSortedDictionary<string, string> NoSettings = ImmutableSortedDictionary.Create<
        string,
        string
    >(StringComparer.OrdinalIgnoreCase);

    /// <summary>Whether the pods omit their user and group IDs, so that the platform can assign them.</summary>
    public bool HasArbitraryUserId { get; init; }

    public bool HasExternalKafka => Settings.ContainsKey(BootstrapServersKey);

    public static InstallConfig Default(string installNamespace, string version) =>
        new(installNamespace, version, $"{DefaultRepository}:{version}", "", NoSettings);

    public static ObjectKey KeyOf(string installNamespace) =>
        new(ResourceType.ConfigMaps, installNamespace, "gitopskafka-installation");

    /// <exception cref="CommandException">The ConfigMap was edited and is no longer valid.</exception>
    public static InstallConfig FromConfigMap(KubeObject configMap)
    {
        try
        {
            var settings = JsonSerializer.Deserialize<Dictionary<string, string>>(Read("settings")) ?? [];
            return new InstallConfig(
                configMap.Key.Namespace,
                Read("version"),
                Read("image"),
                Read("imagePullSecret"),
                NoSettings.SetItems(settings)
            )
            {
                HasArbitraryUserId = configMap.At("data", ArbitraryUserIdKey)?.GetString() == "true",
            };
        }
        catch (JsonException exception)
        {
            throw new CommandException(
                $"{configMap.Key} is invalid: {exception.Message}; delete it, and pass all flags again",
                exception
            );
        }

        string Read(string key) =>
            configMap.At("data", key)?.GetString() ?? throw new JsonException($"the key {key} is missing");
    }

    public KubeObject ToConfigMap()
    {
        var data = new JsonObject
        {
            ["version"] = Version,
            ["image"] = Image,
            ["imagePullSecret"] = PullSecret,
            ["settings"] = JsonSerializer.Serialize(Settings),
        };
        if (HasArbitraryUserId)
            data[ArbitraryUserIdKey] = "true";
        return InstallLabels.CreateObject(KeyOf(Namespace), "data", data);
    }

    /// <summary>Returns the values for another version, whose image has that version as its tag.</summary>
    public InstallConfig UpgradeTo(string version) =>
        version == Version ? this : this with { Version = version, Image = $"{RepositoryOf(Image)}:{version}" };

    /// <summary>Returns the values with another image. An image without a tag or digest gets the version.</summary>
    public InstallConfig WithImage(string image) =>
        this with
        {
            Image = RepositoryOf(image) == image ? $"{image}:{Version}" : image,
        };

    /// <summary>Returns the values with a configuration key. An empty value removes the key.</summary>
    public InstallConfig WithSetting(string key, string value) =>
        this with
        {
            Settings = value.Length == 0 ? Settings.Remove(key) : Settings.SetItem(key, value),
        };

    private static string RepositoryOf(string image)
    {
        var name = image.Split('@')[0];
        // A colon before the last slash separates the port of the registry.
        var colon = name.LastIndexOf(':');
        return colon > name.LastIndexOf('/') ? name[..colon] : name;
    }
}
