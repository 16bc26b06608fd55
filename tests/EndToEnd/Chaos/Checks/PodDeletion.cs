namespace GitOpsKafka.Tests.EndToEnd.Chaos.Checks;

/// <summary>A deletion or an eviction of a pod by GitOpsKafka. Immutable.</summary>
internal sealed record PodDeletion(string Pod, DateTimeOffset Time)
{
    /// <summary>Reads the successful deletions from the API server's log of the requests of GitOpsKafka.</summary>
    public static List<PodDeletion> ReadAll(ApiServerAuditLog log) =>
        [
            .. from entry in log.Read()
            where entry is { Resource: "pods", Code: >= 200 and < 300 }
            where entry.Verb is "delete" or "deletecollection" || entry.Subresource == "eviction"
            select new PodDeletion(entry.Name, entry.Time),
        ];

    public override string ToString() => $"the deletion of {Pod} at {Timeline.Format(Time)}";
}
