namespace GitOpsKafka.Reconciler.Git.Signing;

/// <summary>
/// Separates a commit object from its signature. LibGit2Sharp returns the signed part as text, which changes bytes that
/// are not UTF-8 and ends at a zero byte. Pure. See https://git-scm.com/docs/gitformat-signature.
/// </summary>
internal static class SignedCommit
{
    /// <returns>The signature, which is empty for an unsigned commit, and the bytes that it covers.</returns>
    public static (string Signature, byte[] Payload) Split(ReadOnlySpan<byte> commit)
    {
        var signature = new StringBuilder();
        var payload = new List<byte>(commit.Length);
        ReadOnlySpan<byte> header = [];
        while (commit.IndexOf((byte)'\n') is > 0 and var end)
        {
            var line = commit[..(end + 1)];
            commit = commit[line.Length..];
            if (line[0] != ' ')
                header = line;
            // The signature for another hash function, gpgsig-sha256, belongs to neither part.
            if (header.StartsWith("gpgsig "u8))
                signature.Append(Encoding.UTF8.GetString(line[(line.IndexOf((byte)' ') + 1)..]));
            else if (!header.StartsWith("gpgsig"u8))
                payload.AddRange(line);
        }

        return (signature.ToString(), [.. payload, .. commit]);
    }
}
