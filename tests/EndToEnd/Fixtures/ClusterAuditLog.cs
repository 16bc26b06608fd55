namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>Reads the changes of one cluster with <c>gitopskafka audit</c>.</summary>
/// <param name="cluster">The resource key, such as <c>KafkaCluster/streaming/orders</c>.</param>
/// <param name="since">Changes that ended before this time are omitted.</param>
internal sealed class ClusterAuditLog(RealPlatform platform, string cluster, DateTimeOffset since)
{
    /// <summary>
    /// Waits until there is at least one change and every change has an outcome. A cluster becomes Ready shortly before
    /// the outcome of its change is published.
    /// </summary>
    public Task<List<JsonElement>> WaitForOutcomesAsync() =>
        Eventually.GetAsync(FindFinishedChangesAsync, "every change to have an outcome");

    /// <summary>Returns all changes with any outcome, including those in progress.</summary>
    public async Task<List<JsonElement>> ListChangesAsync()
    {
        var list = await platform.AuditAsync(
            "list",
            "--since",
            since.ToString("O", CultureInfo.InvariantCulture),
            "--resource",
            cluster,
            "--output",
            "json"
        );
        return [.. JsonElement.Parse(list).EnumerateArray()];
    }

    /// <summary>
    /// Returns the progress events of the changes, ordered by change. Events that only report how far a copy has
    /// progressed are omitted.
    /// </summary>
    public async Task<List<JsonElement>> GetProgressAsync(IEnumerable<JsonElement> changes)
    {
        var progress = new List<JsonElement>();
        foreach (var change in changes)
            progress.AddRange(await GetProgressAsync(change.GetProperty("changeId").GetString()!));
        return progress;
    }

    /// <summary>Returns the changes, or null if there are none or one is still in progress.</summary>
    private async Task<List<JsonElement>?> FindFinishedChangesAsync()
    {
        var changes = await ListChangesAsync();
        return
            changes.Count > 0
            && changes.TrueForAll(change => change.GetProperty("outcome").GetString() is not ("open" or "retrying"))
            ? changes
            : null;
    }

    private async Task<IEnumerable<JsonElement>> GetProgressAsync(string change) =>
        from entry in JsonElement
            .Parse(await platform.AuditAsync("show", change, "--output", "json"))
            .GetProperty("events")
            .EnumerateArray()
        let published = entry.GetProperty("event")
        where published.GetProperty("type").ValueEquals(EventTypes.NameOf<PlatformEvent.ChangeProgressed>())
        let progress = published.GetProperty("data")
        where !progress.TryGetProperty("copying", out _)
        select progress;
}
