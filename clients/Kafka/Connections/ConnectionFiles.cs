namespace GitOpsKafka.Clients.Kafka.Connections;

/// <summary>Reads the files that the configuration of a connection names. Thread-safe.</summary>
internal static class ConnectionFiles
{
    /// <param name="purpose">The property or the role of the file, for error messages.</param>
    /// <exception cref="ConnectionException">The file does not exist or cannot be read.</exception>
    public static byte[] Read(string path, string purpose) => Try(purpose, () => File.ReadAllBytes(path));

    /// <summary>Reads a text file, or joins the files of a directory.</summary>
    /// <inheritdoc cref="Read"/>
    public static string ReadText(string path, string purpose) =>
        Try(purpose, () =>
            Directory.Exists(path)
                ? string.Join('\n', Directory.GetFiles(path).Order(StringComparer.Ordinal).Select(File.ReadAllText))
                : File.ReadAllText(path)
        );

    private static T Try<T>(string purpose, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new ConnectionException(
                ConnectionFailure.SecretNotFound,
                $"cannot read {purpose}: {failure.Message.TrimEnd('.')}",
                failure
            );
        }
    }
}
