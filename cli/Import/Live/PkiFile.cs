namespace GitOpsKafka.Cli.Import.Live;

/// <summary>A file with certificates or a private key. Immutable.</summary>
/// <param name="Path">The full path.</param>
internal sealed record PkiFile(string Path, PkiFile.FileFormat Format)
{
    internal enum FileFormat
    {
        Pem,
        Pkcs12,
        Jks,
    }

    /// <summary>Detects the format from the content, because Java also opens a store of another declared type.</summary>
    /// <returns>Null if there is no such file.</returns>
    public static PkiFile? Find(string? path)
    {
        if (!File.Exists(path))
            return null;
        var format = File.ReadAllBytes(path) switch
        {
            [0xFE, 0xED, 0xFE, 0xED, ..] => FileFormat.Jks,
            var bytes when bytes.AsSpan().IndexOf("-----BEGIN"u8) >= 0 => FileFormat.Pem,
            _ => FileFormat.Pkcs12,
        };
        return new PkiFile(System.IO.Path.GetFullPath(path), format);
    }
}
