namespace GitOpsKafka.Reconciler.Git.Protocol;

/// <summary>An error that the Git server reported in an ERR packet, on the error side-band or on the standard error.</summary>
internal sealed class GitServerException(string message) : Exception(message)
{
    private const int MaxLength = 500;

    /// <summary>Reduces the server's text to one short line, because it appears in logs and in the status.</summary>
    public static GitServerException From(ReadOnlySpan<byte> text)
    {
        var decoded = Encoding.UTF8.GetString(text[..Math.Min(text.Length, MaxLength)]);
        return new GitServerException(string.Concat(decoded.Select(c => char.IsControl(c) ? ' ' : c)).Trim());
    }
}
