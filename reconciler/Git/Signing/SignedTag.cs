namespace GitOpsKafka.Reconciler.Git.Signing;

/// <summary>
/// Separates a tag object from the signature that ends its message. Pure.
/// See https://git-scm.com/docs/gitformat-signature.
/// </summary>
internal static class SignedTag
{
    /// <returns>The signature, which is empty for an unsigned tag, and the bytes that it covers.</returns>
    public static (string Signature, byte[] Payload) Split(ReadOnlySpan<byte> tag)
    {
        // The message may quote another signature, so the last one counts.
        var newline = Math.Max(
            tag.LastIndexOf("\n-----BEGIN PGP SIGNATURE-----"u8),
            tag.LastIndexOf("\n-----BEGIN SSH SIGNATURE-----"u8)
        );
        var start = newline < 0 ? tag.Length : newline + 1;
        return (Encoding.UTF8.GetString(tag[start..]), tag[..start].ToArray());
    }
}
