namespace GitOpsKafka.Queries.Lists;

/// <summary>One page of a list. Immutable.</summary>
/// <param name="Page">The page number, starting at 1.</param>
/// <param name="Total">The number of items on all pages.</param>
public sealed record PagedList<T>(ImmutableArray<T> Items, int Page, int PageSize, int Total)
{
    /// <summary>At least 1, even if the list is empty.</summary>
    public int PageCount => Math.Max(1, (Total + PageSize - 1) / PageSize);

    /// <summary>Converts the items of this page, so that an expensive conversion runs only for visible rows.</summary>
    public PagedList<TResult> Map<TResult>(Func<T, TResult> convert) =>
        new([.. Items.Select(convert)], Page, PageSize, Total);
}
