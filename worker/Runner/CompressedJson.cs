using System.IO.Compression;

namespace GitOpsKafka.Worker.Runner;

/// <summary>
/// Converts state for a ConfigMap to JSON that is compressed with gzip and encoded with Base64. Pure.
/// </summary>
internal static class CompressedJson
{
    /// <summary>The API server allows 1 MiB of data in a ConfigMap.</summary>
    public const int MaxStoredLength = 1_000_000;

    /// <summary>Limits the memory that a ConfigMap with highly compressed data can use.</summary>
    private const int MaxJsonBytes = 32 << 20;

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    /// <returns>Null if the value is too large to be read again.</returns>
    public static string? Encode<T>(T value)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(value, Json);
        if (json.Length > MaxJsonBytes)
            return null;

        using var compressed = new MemoryStream();
        using (var gzip = new GZipStream(compressed, CompressionLevel.Optimal, leaveOpen: true))
            gzip.Write(json);
        return Convert.ToBase64String(compressed.ToArray());
    }

    /// <returns>Null if the text is empty.</returns>
    /// <exception cref="InvalidDataException">The text is damaged.</exception>
    public static T? Decode<T>(string text, Func<T, bool> isValid)
        where T : class
    {
        if (text.Length == 0)
            return null;
        try
        {
            return
                JsonSerializer.Deserialize<T>(Decompress(Convert.FromBase64String(text)), Json) is { } value
                && isValid(value)
                ? value
                : throw new InvalidDataException("the data has a null entry");
        }
        catch (Exception failure) when (failure is FormatException or JsonException)
        {
            throw new InvalidDataException("the data is not Base64 or not the expected JSON", failure);
        }
    }

    private static byte[] Decompress(byte[] compressed)
    {
        using var gzip = new GZipStream(new MemoryStream(compressed), CompressionMode.Decompress);
        using var json = new MemoryStream();
        var buffer = new byte[16_384];
        for (var count = gzip.Read(buffer); count > 0; count = gzip.Read(buffer))
        {
            json.Write(buffer, 0, count);
            if (json.Length > MaxJsonBytes)
                throw new InvalidDataException("the data is too large");
        }

        return json.ToArray();
    }
}
