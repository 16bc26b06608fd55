using GitOpsKafka.Core.Rendering;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>
/// Renders the <c>server.properties</c> of one role. The placeholders <c>@NODE_ID@</c>, <c>@POD@</c>, <c>@RACK@</c> and
/// <c>@ADVERTISED@</c> stand for values that differ between nodes. Source:
/// https://kafka.apache.org/documentation/#brokerconfigs.
/// </summary>
internal static class ServerProperties
{
    public const string BootstrapServers = "controller.quorum.bootstrap.servers";

    private const string ZooKeeperConnect = "zookeeper.connect";

    private static readonly string[] Placeholders =
    [
        "@NODE_ID@",
        "@POD@",
        "@RACK@",
        ListenerSettings.AdvertisedPlaceholder,
    ];

    public static string Render(NodeRoleView role)
    {
        var managed = ManagedSettings(role).ToList();
        // Of the managed settings, only the super users and the OAuth claims are free text from the manifest.
        string[] templates =
        [
            .. managed
                .Select(setting => setting.Key)
                .Where(key => key != "super.users" && !OAuthSettings.HasManifestText(key)),
        ];
        var settings = managed.Concat(BrokerDefaults.ReplicationOf(role.Identity.Cluster)).Concat(UserSettings(role));
        return PropertiesTemplate.Render(settings, Placeholders, templates);
    }

    /// <summary>
    /// Returns the properties whose change requires a restart. It omits the dynamic settings, those of
    /// <see cref="BrokerDefaults.ReplicationOf"/>, and the quorum bootstrap servers, for which
    /// <see cref="Quorums.QuorumBootstrap"/> restarts only the nodes that need them.
    /// </summary>
    /// <remarks>
    /// This text is only hashed. It omits the escapes of <see cref="PropertiesTemplate"/>, which restart no node.
    /// </remarks>
    public static string ForConfigHash(NodeRoleView role) =>
        Serialize(
            ManagedSettings(role)
                .Where(setting => setting.Key != BootstrapServers)
                .Select(setting => Principals.ForConfigHash(role.Identity, setting))
                .Concat(UserSettings(role).Where(setting => !role.Identity.Cluster.HasDynamicSetting(setting.Key)))
        );

    internal static string Serialize(IEnumerable<KeyValuePair<string, string>> settings)
    {
        var text = new StringBuilder(PropertiesTemplate.Header);
        foreach (var (key, value) in settings.OrderBy(pair => pair.Key, StringComparer.Ordinal))
            text.Append(PropertiesTemplate.EscapeKey(key))
                .Append('=')
                .Append(PropertiesTemplate.Escape(value))
                .Append('\n');
        return text.ToString();
    }

    private static IEnumerable<KeyValuePair<string, string>> ManagedSettings(NodeRoleView role)
    {
        var settings = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["log.dirs"] = string.Join(',', role.LogDirs),
        };
        if (role.MetadataLogDir is { } folder)
            settings["metadata.log.dir"] = folder;
        if (role.IsBroker && role.Identity.Cluster.Spec.Rack is not null)
            settings["broker.rack"] = "@RACK@";
        return
        [
            .. settings,
            .. role.IsZooKeeperBroker ? ZooKeeperSettings(role) : KRaftSettings(role),
            .. role.IsMigrating ? MigrationSettings(role) : [],
            .. ListenerSettings.Build(role),
            .. Principals.AuthorizerSettings(role),
            .. TieredStorageSettings.MetadataClient(role),
            .. role.IsBroker ? TieredStorageSettings.StartupTimeout(role.Identity.Cluster) : [],
            .. BrokerDefaults.FixedOf(role.Identity.Cluster),
        ];
    }

    private static Dictionary<string, string> KRaftSettings(NodeRoleView role) =>
        new(StringComparer.Ordinal)
        {
            ["process.roles"] = role.ProcessRoles,
            ["node.id"] = "@NODE_ID@",
            [BootstrapServers] = ControllerAddresses(role.Identity),
        };

    /// <summary>Returns the settings that connect a node to the other of the two metadata stores.</summary>
    private static Dictionary<string, string> MigrationSettings(NodeRoleView role)
    {
        var settings = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["zookeeper.metadata.migration.enable"] = "true",
        };
        if (role.IsBroker)
            settings[BootstrapServers] = ControllerAddresses(role.Identity);
        else
            settings[ZooKeeperConnect] = ZooKeeperAddresses(role.Identity);
        return settings;
    }

    private static string ControllerAddresses(ClusterIdentity identity) =>
        string.Join(
            ',',
            identity
                .Roles.Where(role => role.IsVoter)
                .SelectMany(role => Addresses(role, identity.ControllerListeners[0].Port))
        );

    private static string ZooKeeperAddresses(ClusterIdentity identity) =>
        $"{string.Join(',', Addresses(identity.Ensemble!, ZooKeeperConfig.ClientPort))}/{identity.Name}";

    /// <summary>
    /// Returns the settings for ZooKeeper mode. Each cluster uses its own chroot path, which Kafka creates. The
    /// inter-broker protocol version is set only while it is older than the release's default, because setting the
    /// default would restart the brokers needlessly.
    /// </summary>
    private static Dictionary<string, string> ZooKeeperSettings(NodeRoleView role)
    {
        var settings = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["broker.id"] = "@NODE_ID@",
            [ZooKeeperConnect] = ZooKeeperAddresses(role.Identity),
        };
        // Kafka reserves the IDs above 1000 for the ones that it generates.
        const string GeneratesIds = "broker.id.generation.enable";
        if (
            role.IdOffset > ClusterIdentity.ControllerIdOffset
            && !role.Identity.Cluster.Spec.Config.ContainsKey(GeneratesIds)
        )
            settings[GeneratesIds] = "false";
        if (
            role.Identity.InterBrokerProtocol is { } protocol
            && MetadataVersions.LevelOf(protocol)
                < KafkaVersions.Find(role.Identity.Cluster.Spec.Version)?.MetadataLevel
        )
            settings[MetadataVersions.ProtocolSetting] = protocol;
        return settings;
    }

    private static IEnumerable<KeyValuePair<string, string>> UserSettings(NodeRoleView role) =>
        role
            .Identity.Cluster.DeclaredConfig()
            .Where(setting => TieredStorageSettings.AppliesTo(role, setting.Key))
            .Where(setting => setting.Key != Principals.AllowEveryone || !Principals.AllowsEveryone(role))
            .Select(setting => KeyValuePair.Create(setting.Key, setting.Value.Text))
            .Concat(ListenerSettings.Custom(role));

    private static IEnumerable<string> Addresses(NodeRoleView voters, int port) =>
        Enumerable
            .Range(0, voters.IsBroker ? voters.VoterCount : voters.Spec.Replicas)
            .Select(ordinal => $"{voters.Host($"{voters.Name}-{ordinal}")}:{port}");
}
