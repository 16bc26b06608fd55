namespace GitOpsKafka.Tests.EndToEnd.Chaos.Observation;

/// <summary>The settings that the commits change, and all replication throttles. Immutable.</summary>
/// <param name="Registered">The IDs of all brokers, including fenced ones.</param>
/// <param name="Brokers">The settings of each unfenced broker.</param>
/// <param name="MaxMetadataLevel">The highest level of metadata.version that one of the brokers supports.</param>
internal sealed record KafkaSettings(
    IReadOnlyList<int> Registered,
    IReadOnlyDictionary<int, IReadOnlyDictionary<string, string?>> Brokers,
    IReadOnlyDictionary<string, IReadOnlyDictionary<string, string?>> Topics,
    int Reassignments,
    int MetadataLevel,
    int MaxMetadataLevel
);
