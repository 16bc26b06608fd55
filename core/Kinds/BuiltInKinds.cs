using System.Collections.Immutable;
using GitOpsKafka.Platform.Kinds.Backups;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Connect;
using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Kinds.ExternalClusters;
using GitOpsKafka.Platform.Kinds.ExternalServices;
using GitOpsKafka.Platform.Kinds.Groups;
using GitOpsKafka.Platform.Kinds.Karapace.Registries;
using GitOpsKafka.Platform.Kinds.Karapace.RestProxies;
using GitOpsKafka.Platform.Kinds.Mirrors;
using GitOpsKafka.Platform.Kinds.Schemas;
using GitOpsKafka.Platform.Kinds.Sources;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Kinds.Users;

namespace GitOpsKafka.Platform.Kinds;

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
