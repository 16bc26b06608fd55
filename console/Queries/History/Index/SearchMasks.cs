namespace GitOpsKafka.Queries.History.Index;

/// <summary>
/// Evaluates the text of a filter once for each distinct value, so that the scan of the rows only reads arrays.
/// </summary>
internal static class SearchMasks
{
    private const StringComparison AnyCase = StringComparison.OrdinalIgnoreCase;

    /// <summary>Removes the resources that do not match from the mask. A null criterion matches every resource.</summary>
    /// <param name="text">A part of the resource's key.</param>
    public static bool[] Narrow(AuditTable table, bool[] mask, ResourceKey? resource, string? @namespace, string? text)
    {
        if (resource is null && @namespace is null && text is null)
            return mask;
        var matches = table.Resources.Mask(key =>
            (resource is null || key == resource)
            && (@namespace is null || key.Namespace == @namespace)
            && (text is null || Contains(key, text))
        );
        for (var i = 0; i < matches.Length; i++)
            matches[i] &= mask[i];
        return matches;
    }

    public static bool Contains(ResourceKey key, string text) => key.ToString().Contains(text, AnyCase);

    public static bool[] Persons(AuditTable table, string text) =>
        table.Persons.Mask(person => person.Contains(text, AnyCase));

    public static bool[] Prefix(IdTable ids, string prefix) => ids.Mask(id => id.StartsWith(prefix, AnyCase));

    /// <param name="text">A prefix of the SHA, or a part of the subject.</param>
    public static bool[] Commits(AuditTable table, string text)
    {
        var mask = Prefix(table.Shas, text);
        for (var i = 1; i < mask.Length; i++)
            mask[i] |= table.Commits[i].Subject.Contains(text, AnyCase);
        return mask;
    }
}
