using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.Resources;

public enum SchemaType
{
    [JsonStringEnumMemberName("AVRO")]
    Avro,

    [JsonStringEnumMemberName("JSON")]
    Json,

    [JsonStringEnumMemberName("PROTOBUF")]
    Protobuf,
}
