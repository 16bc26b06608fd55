using System.Text.Json.Serialization;

namespace GitOpsKafka.Platform.Resources;

public enum SchemaType
{
    [JsonStringEnumMemberName("AVRO")]
    Avro,

    [JsonStringEnumMemberName("JSON")]
    Json,

    [JsonStringEnumMemberName("PROTOBUF")]
    Protobuf,
}
