using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.Resources;

/// <summary>
/// A compatibility level, which limits how a new version of a schema may differ from earlier versions. Source:
/// https://docs.confluent.io/platform/current/schema-registry/fundamentals/schema-evolution.html.
/// </summary>
public enum SchemaCompatibility
{
    [JsonStringEnumMemberName("NONE")]
    None,

    /// <summary>Consumers with the new schema can read records that were written with the previous schema.</summary>
    [JsonStringEnumMemberName("BACKWARD")]
    Backward,

    /// <summary>Consumers with the new schema can read records that were written with any earlier schema.</summary>
    [JsonStringEnumMemberName("BACKWARD_TRANSITIVE")]
    BackwardTransitive,

    /// <summary>Consumers with the previous schema can read records that are written with the new schema.</summary>
    [JsonStringEnumMemberName("FORWARD")]
    Forward,

    /// <summary>Consumers with any earlier schema can read records that are written with the new schema.</summary>
    [JsonStringEnumMemberName("FORWARD_TRANSITIVE")]
    ForwardTransitive,

    [JsonStringEnumMemberName("FULL")]
    Full,

    [JsonStringEnumMemberName("FULL_TRANSITIVE")]
    FullTransitive,
}
