namespace GitOpsKafka.Core.Status;

/// <summary>
/// The number of resources of a kind whose Ready condition has a given status, for metrics. Immutable.
/// </summary>
/// <param name="Ready">
/// <c>true</c>, <c>false</c> or <c>unknown</c>. A resource without a Ready condition counts as <c>unknown</c>.
/// </param>
public sealed record ReadyCount(string Kind, string Ready, int Count)
{
    private static readonly string[] Statuses = ["true", "false", "unknown"];

    /// <summary>Returns one count for each kind and status, including counts of zero.</summary>
    /// <exception cref="InvalidOperationException">One of the GitOpsKafka kinds was not observed.</exception>
    public static ImmutableArray<ReadyCount> Of(ObservedState observed) =>
        [
            .. from kind in ResourceKinds.All
            let counts = observed.OfType(kind.Type).Values.CountBy(StatusOf).ToDictionary()
            from status in Statuses
            select new ReadyCount(kind.Type.Kind, status, counts.GetValueOrDefault(status)),
        ];

    private static string StatusOf(KubeObject resource) =>
        resource.IsCondition("Ready", "True") ? "true"
        : resource.IsCondition("Ready", "False") ? "false"
        : "unknown";
}
