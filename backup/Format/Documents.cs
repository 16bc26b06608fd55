using System.Security.Cryptography;
using System.Text.Json.Serialization;

namespace GitOpsKafka.Backup.Format;

/// <summary>Encodes documents: JSON in a frame, followed by the SHA-256 hash of that frame.</summary>
internal static class Documents
{
    public static JsonSerializerOptions Json { get; } =
        new(JsonSerializerDefaults.Web)
        {
            DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
            RespectNullableAnnotations = true,
            Converters = { new JsonStringEnumConverter() },
        };

    /// <param name="position">Where the document starts in its object.</param>
    public static byte[] Encode<T>(FrameCodec codec, string key, long position, T value)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(value, Json);
        var document = new byte[FrameCodec.MaxLength(json.Length) + SHA256.HashSizeInBytes];
        var length = codec.Encode(key, position, json, compress: true, document);
        length += SHA256.HashData(document.AsSpan(0, length), document.AsSpan(length));
        return document[..length];
    }

    /// <summary>Decodes a document. It decrypts the bytes in place.</summary>
    /// <exception cref="InvalidDataException">The document is damaged.</exception>
    public static T Decode<T>(FrameCodec codec, string key, long position, Span<byte> document)
    {
        if (!IsIntact(document))
            throw new InvalidDataException("its hash does not match");
        try
        {
            var json = codec.Decode(key, position, document[..^SHA256.HashSizeInBytes]);
            return JsonSerializer.Deserialize<T>(json, Json) ?? throw new JsonException("The document is null.");
        }
        catch (JsonException exception)
        {
            throw new InvalidDataException("its JSON is invalid", exception);
        }
    }

    public static bool IsIntact(ReadOnlySpan<byte> document) =>
        document.Length > SHA256.HashSizeInBytes
        && Hashes.Matches(document[..^SHA256.HashSizeInBytes], document[^SHA256.HashSizeInBytes..]);

    /// <summary>Returns the hash that an intact document ends with, in hexadecimal.</summary>
    public static string HashOf(ReadOnlySpan<byte> document) =>
        Convert.ToHexStringLower(document[^SHA256.HashSizeInBytes..]);
}
