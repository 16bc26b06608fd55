namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>Prepares users' text for other systems. Pure.</summary>
internal static class FeedbackText
{
    /// <summary>
    /// Returns one line of at most the given length, without invisible characters. Characters outside the Basic
    /// Multilingual Plane are replaced, because GitHub rejects them in a status.
    /// </summary>
    public static string ToLine(string text, int maxLength)
    {
        var line = new StringBuilder();
        foreach (var rune in text.EnumerateRunes())
        {
            if (line.Length == maxLength)
                return line.ToString(0, maxLength - 1) + "…";
            if (Rune.IsWhiteSpace(rune) || Rune.IsControl(rune))
                line.Append(' ');
            else if (!rune.IsBmp || Rune.GetUnicodeCategory(rune) == UnicodeCategory.Format)
                line.Append('?');
            else
                line.Append((char)rune.Value);
        }

        return line.ToString();
    }
}
