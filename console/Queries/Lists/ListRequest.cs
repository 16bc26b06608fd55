namespace GitOpsKafka.Queries.Lists;

/// <summary>The parameters that every list accepts. Immutable.</summary>
public sealed record ListRequest
{
    public const int DefaultPageSize = 50;

    /// <summary>The text to search for; null for no search.</summary>
    public string? Search { get; init; }

    /// <summary>Null for all namespaces.</summary>
    public string? Namespace { get; init; }

    /// <summary>Null for the default order of the list.</summary>
    public SortOrder? Sort { get; init; }

    /// <summary>The page number, starting at 1.</summary>
    public int Page { get; init; } = 1;

    public int PageSize { get; init; } = DefaultPageSize;

    /// <summary>Returns whether there is no search, or one of the texts contains it. Case is ignored.</summary>
    public bool MatchesSearch(params ReadOnlySpan<string?> texts)
    {
        if (Search is null)
            return true;
        foreach (var text in texts)
        {
            if (text?.Contains(Search, StringComparison.OrdinalIgnoreCase) == true)
                return true;
        }

        return false;
    }

    public bool MatchesNamespace(string @namespace) => Namespace is null || Namespace == @namespace;

    /// <summary>Returns the requested page of the items, or the last page if the number is too high.</summary>
    public PagedList<T> PageOf<T>(IReadOnlyList<T> items)
    {
        var page = Math.Clamp(Page, 1, Math.Max(1, (items.Count + PageSize - 1) / PageSize));
        return new PagedList<T>([.. items.Skip((page - 1) * PageSize).Take(PageSize)], page, PageSize, items.Count);
    }
}
