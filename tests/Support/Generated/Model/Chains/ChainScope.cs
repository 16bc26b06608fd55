namespace GitOpsKafka.Tests.Support.Generated.Model.Chains;

/// <summary>The servers and incidents that a chain may use. Each value includes the earlier ones.</summary>
internal enum ChainScope
{
    /// <summary>External Kafka clusters, and no incident except kubectl commands. The chains are short.</summary>
    ExternalKafka,

    /// <summary>Also an external Connect cluster and an external registry.</summary>
    ExternalServers,

    /// <summary>Also pods, outages, and lost disks and machines.</summary>
    Simulator,
}
