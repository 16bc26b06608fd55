using System.Text.Json.Serialization;

namespace GitOpsKafka.Cli.Demo.Remote;

/// <summary>Serializes the arguments and results of a <see cref="ServerCall"/>. Thread-safe.</summary>
internal static class ServerCallJson
{
    public static JsonSerializerOptions Options { get; } =
        new(ResourceJson.Options)
        {
            IgnoreReadOnlyProperties = true,
            InferClosedTypePolymorphism = true,
            Converters = { new FailureConverter(), new KeyConverter<PartitionId>(), new KeyConverter<QuotaEntity>() },
        };

    private sealed record Failure(bool IsRejection, string Message, string Server, int? Code, string? Reason);

    private sealed class FailureConverter : JsonConverter<ServerApiException>
    {
        public override ServerApiException Read(
            ref Utf8JsonReader reader,
            Type typeToConvert,
            JsonSerializerOptions options
        )
        {
            var failure = JsonSerializer.Deserialize<Failure>(ref reader, options)!;
            return new ServerApiException(failure.IsRejection, failure.Message)
            {
                Server = failure.Server,
                Code = failure.Code,
                Reason = failure.Reason,
            };
        }

        public override void Write(Utf8JsonWriter writer, ServerApiException value, JsonSerializerOptions options)
        {
            var failure = new Failure(value.IsRejection, value.Message, value.Server, value.Code, value.Reason);
            JsonSerializer.Serialize(writer, failure, options);
        }
    }

    /// <summary>Writes a record as a string of JSON, so that it can be the key of a dictionary.</summary>
    private sealed class KeyConverter<T> : JsonConverter<T>
        where T : class
    {
        public override T Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            JsonSerializer.Deserialize<T>(reader.GetString()!)!;

        public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
            writer.WriteStringValue(JsonSerializer.Serialize(value));

        public override T ReadAsPropertyName(
            ref Utf8JsonReader reader,
            Type typeToConvert,
            JsonSerializerOptions options
        ) => Read(ref reader, typeToConvert, options);

        public override void WriteAsPropertyName(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
            writer.WritePropertyName(JsonSerializer.Serialize(value));
    }
}
