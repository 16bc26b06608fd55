using GitOpsKafka.Core.Rules.KafkaSettings;
using static GitOpsKafka.Core.Resources.AclOperation;

namespace GitOpsKafka.Core.Kinds.Users.Rules;

/// <summary>
/// The operations that each resource type supports. Source: <c>AclEntry.supportedOperations</c> in each supported Kafka
/// release.
/// </summary>
internal static class AclOperations
{
    public static ImmutableArray<AclOperation> SupportedBy(AclResourceType type, KafkaVersion version) =>
        type switch
        {
            AclResourceType.Topic => [All, Read, Write, Create, Delete, Alter, Describe, DescribeConfigs, AlterConfigs],
            AclResourceType.Group when KafkaVersions.IsOlder(version.Minor, "4.0") => [All, Read, Delete, Describe],
            AclResourceType.Group => [All, Read, Delete, Describe, DescribeConfigs, AlterConfigs],
            AclResourceType.Cluster =>
            [
                All,
                Create,
                Alter,
                Describe,
                ClusterAction,
                DescribeConfigs,
                AlterConfigs,
                IdempotentWrite,
            ],
            AclResourceType.TransactionalId when KafkaVersions.IsOlder(version.Minor, "4.1") => [All, Write, Describe],
            AclResourceType.TransactionalId => [All, Write, Describe, TwoPhaseCommit],
            AclResourceType.DelegationToken => [All, Describe],
            AclResourceType.User => [All, CreateTokens, DescribeTokens],
            _ => [],
        };
}
