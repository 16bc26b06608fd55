using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.Resources;

/// <summary>The mode of a registry or subject, which determines the allowed operations on its schemas.</summary>
public enum SchemaMode
{
    [JsonStringEnumMemberName("READWRITE")]
    ReadWrite,

    [JsonStringEnumMemberName("READONLY")]
    ReadOnly,

    /// <summary>Schemas are registered with the IDs that they had in another registry.</summary>
    [JsonStringEnumMemberName("IMPORT")]
    Import,
}
