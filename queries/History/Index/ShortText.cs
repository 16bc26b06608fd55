namespace GitOpsKafka.Queries.History.Index;

/// <summary>Shortens text for lists. Pure.</summary>
internal static class ShortText
{
    /// <summary>Returns the text, or its beginning and an ellipsis. It does not split a surrogate pair.</summary>
    public static string Of(string text, int maxLength)
    {
        if (text.Length <= maxLength)
            return text;
        var length = char.IsHighSurrogate(text[maxLength - 1]) ? maxLength - 1 : maxLength;
        return string.Concat(text.AsSpan(0, length), "…");
    }

    /// <summary>Returns the name in <c>Name &lt;address&gt;</c>, or the whole text if it has no such name.</summary>
    public static string? NameOf(string? person)
    {
        if (person is null || !person.EndsWith('>'))
            return person;
        var end = person.LastIndexOf(" <", StringComparison.Ordinal);
        return end > 0 ? person[..end] : person;
    }
}
