namespace GitOpsKafka.Queries.Sla;

/// <summary>A period that a chart can show. It ends now. Immutable.</summary>
/// <param name="Step">The length of one point. It is a multiple of the resolution of the history at that age.</param>
public sealed record ChartRange(string Name, TimeSpan Length, TimeSpan Step)
{
    public static ChartRange Default { get; } = new("1h", TimeSpan.FromHours(1), TimeSpan.FromMinutes(1));

    public static ImmutableArray<ChartRange> All { get; } =
    [
        new("15m", TimeSpan.FromMinutes(15), TimeSpan.FromSeconds(10)),
        Default,
        new("6h", TimeSpan.FromHours(6), TimeSpan.FromMinutes(5)),
        new("24h", TimeSpan.FromHours(24), TimeSpan.FromMinutes(20)),
        new("7d", TimeSpan.FromDays(7), TimeSpan.FromHours(2)),
        new("30d", TimeSpan.FromDays(30), TimeSpan.FromHours(12)),
    ];

    /// <summary>Returns the range that the parameter <c>range</c> names, or the default.</summary>
    /// <exception cref="InvalidQueryException">No range has that name.</exception>
    public static ChartRange Of(ViewRequest request)
    {
        var name = request.Choice("range", [.. All.Select(range => range.Name)]);
        return All.FirstOrDefault(range => range.Name == name, Default);
    }
}
