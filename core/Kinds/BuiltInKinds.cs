using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.ExternalServices;
using GitOpsKafka.Core.Kinds.Groups;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Karapace.RestProxies;
using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Core.Kinds;

/// <summary>The registration of the kinds. No other generic code in this project refers to a module.</summary>
internal static class BuiltInKinds
{
    /// <summary>The kinds in apply order, in which a kind precedes the kinds that reference it.</summary>
    public static ImmutableArray<KindDefinition> All { get; } =
    [
        SourceKind.Instance,
        ClusterKind.Instance,
        ExternalClusterKind.Instance,
        TopicKind.Instance,
        UserKind.Instance,
        GroupKind.Instance,
        RegistryKind.Instance,
        ExternalRegistryKind.Instance,
        SchemaKind.Instance,
        ConnectKind.Instance,
        ExternalConnectKind.Instance,
        ConnectorKind.Instance,
        RestProxyKind.Instance,
        BackupKind.Instance,
        RestoreKind.Instance,
        MirrorKind.Instance,
    ];
}
