namespace GitOpsKafka.Reconciler.Hooks;

/// <summary>Reads the Git webhook secret from its file.</summary>
internal static class HookSecret
{
    private const int MaxBytes = 4096;

    /// <summary>
    /// Returns the secret without a byte order mark and surrounding white space. The file is read on every call instead
    /// of when its timestamp changes, because Kubernetes swaps a mounted Secret behind a symbolic link whose own
    /// timestamp stays the same.
    /// </summary>
    /// <exception cref="IOException">The file cannot be read, is empty or is too large.</exception>
    public static byte[] Read(string file)
    {
        using var stream = new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        var buffer = new byte[MaxBytes + 1];
        var length = stream.ReadAtLeast(buffer, buffer.Length, throwOnEndOfStream: false);
        var start = buffer.AsSpan().StartsWith("\uFEFF"u8) ? 3 : 0;
        var secret = buffer.AsSpan(start..length).Trim(" \t\r\n"u8);
        return length <= MaxBytes && secret.Length > 0
            ? secret.ToArray()
            : throw new IOException($"the file must contain 1 to {MaxBytes} bytes");
    }
}
