namespace GitOpsKafka.Reconciler.Files;

/// <summary>Decodes text files so that the result does not depend on the editor or the checkout. Pure.</summary>
internal static class TextFile
{
    private static readonly Encoding Utf8 = new UTF8Encoding(false, throwOnInvalidBytes: true);
    private static readonly Encoding Utf16LittleEndian = new UnicodeEncoding(false, false, throwOnInvalidBytes: true);
    private static readonly Encoding Utf16BigEndian = new UnicodeEncoding(true, false, throwOnInvalidBytes: true);

    /// <summary>
    /// Decodes UTF-8, or UTF-16 with a byte order mark. Removes the mark and converts line ends to LF.
    /// </summary>
    /// <returns>Null if the bytes are not text in one of these encodings.</returns>
    public static string? Decode(ReadOnlySpan<byte> content)
    {
        try
        {
            var text = content switch
            {
                [0xFF, 0xFE, ..] => Utf16LittleEndian.GetString(content),
                [0xFE, 0xFF, ..] => Utf16BigEndian.GetString(content),
                _ => Utf8.GetString(content),
            };
            if (text.Contains('\0', StringComparison.Ordinal))
                return null;
            return text.TrimStart('\uFEFF').Replace("\r\n", "\n", StringComparison.Ordinal).Replace('\r', '\n');
        }
        catch (DecoderFallbackException)
        {
            return null;
        }
    }
}
