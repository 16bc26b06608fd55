namespace GitOpsKafka.Queries.History.Index;

/// <summary>Shortens text for lists. Pure.</summary>
internal static class ShortText
{
    /// <summary>Returns the name in <c>Name &lt;address&gt;</c>, or the whole text if it has no such name.</summary>
    public static string? NameOf(string? person)
    {
        if (person is null || !person.EndsWith('>'))
            return person;
        var end = person.LastIndexOf(" <", StringComparison.Ordinal);
        return end > 0 ? person[..end] : person;
    }
}
