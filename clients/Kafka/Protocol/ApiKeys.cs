namespace GitOpsKafka.Clients.Kafka.Protocol;

/// <summary>The properties of Kafka's APIs. Pure.</summary>
internal static class ApiKeys
{
    /// <summary>Returns whether a request changes nothing, so that it is always safe to repeat.</summary>
    public static bool IsRead(this ApiKey key) =>
        key
            is ApiKey.Fetch
                or ApiKey.ListOffsets
                or ApiKey.Metadata
                or ApiKey.OffsetFetch
                or ApiKey.FindCoordinator
                or ApiKey.DescribeGroups
                or ApiKey.ListGroups
                or ApiKey.ApiVersions
                or ApiKey.DescribeAcls
                or ApiKey.DescribeConfigs
                or ApiKey.DescribeLogDirs
                or ApiKey.ListPartitionReassignments
                or ApiKey.DescribeClientQuotas
                or ApiKey.DescribeUserScramCredentials
                or ApiKey.DescribeQuorum
                or ApiKey.DescribeCluster
                or ApiKey.ConsumerGroupDescribe
                or ApiKey.ListConfigResources
                or ApiKey.ReadShareGroupState
                or ApiKey.StreamsGroupDescribe
                or ApiKey.DescribeShareGroupOffsets;

    /// <summary>
    /// Returns whether a version has varint lengths and tagged fields (KIP-482). This client sends only flexible
    /// versions of the APIs that are not listed.
    /// </summary>
    public static bool IsFlexible(this ApiKey key, short version) =>
        key switch
        {
            ApiKey.Produce or ApiKey.Metadata => version >= 9,
            ApiKey.Fetch => version >= 12,
            ApiKey.ListOffsets => version >= 6,
            ApiKey.SaslHandshake => false,
            _ => true,
        };
}
