using GitOpsKafka.Core.Kinds.Clusters.Nodes;

namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>
/// Renders <c>zoo.cfg</c>, which is the same for all servers of an ensemble. Source:
/// https://zookeeper.apache.org/doc/r3.8.4/zookeeperAdmin.html#sc_configuration.
/// </summary>
internal static class ZooKeeperConfig
{
    public const string File = "zoo.cfg";

    public const int ClientPort = 2181;

    /// <summary>The port on which followers connect to the leader.</summary>
    public const int PeerPort = 2888;

    public const int ElectionPort = 3888;

    public static ImmutableArray<(string Name, int Number)> Ports { get; } =
    [("client", ClientPort), ("peer", PeerPort), ("election", ElectionPort)];

    public static string Render(NodeRoleView role)
    {
        var settings = Defaults();
        foreach (var (key, value) in ((ZooKeeperNodes)role.Spec).Config)
            settings[key] = value.Text;
        foreach (var (key, value) in Managed(role))
            settings[key] = value;
        return ServerProperties.Serialize(settings);
    }

    /// <summary>
    /// Returns the defaults. They enable autopurge, without which ZooKeeper deletes nothing and fills its volume.
    /// </summary>
    private static Dictionary<string, string> Defaults() =>
        new(StringComparer.Ordinal)
        {
            ["autopurge.purgeInterval"] = "1",
            ["autopurge.snapRetainCount"] = "3",
            ["initLimit"] = "10",
            ["syncLimit"] = "5",
            ["tickTime"] = "2000",
        };

    private static IEnumerable<KeyValuePair<string, string>> Managed(NodeRoleView role)
    {
        yield return KeyValuePair.Create("4lw.commands.whitelist", "ruok, srvr");
        yield return KeyValuePair.Create("admin.enableServer", "false");
        yield return KeyValuePair.Create("clientPort", $"{ClientPort}");
        yield return KeyValuePair.Create("dataDir", $"{role.DataFolders.First()}/zookeeper");
        // A server's own DNS name resolves to its pod only shortly after the server has started.
        yield return KeyValuePair.Create("quorumListenOnAllIPs", "true");
        // A single server also runs as an ensemble, so that its data does not depend on the number of servers.
        yield return KeyValuePair.Create("standaloneEnabled", "false");
        foreach (var ordinal in Enumerable.Range(0, role.Spec.Replicas))
            yield return KeyValuePair.Create(
                $"server.{role.IdOffset + ordinal}",
                $"{role.Host($"{role.Name}-{ordinal}")}:{PeerPort}:{ElectionPort}"
            );
    }
}
