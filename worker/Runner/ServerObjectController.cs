namespace GitOpsKafka.Worker.Runner;

/// <summary>The base of the controllers that write each health directly to the status of their resource.</summary>
internal abstract class ServerObjectController(
    string kind,
    ResourceApplier resources,
    CachedReader cache,
    StatusWriter status
) : DependentController(resources, cache)
{
    public override string Kind => kind;

    protected StatusWriter Status => status;

    /// <summary>Returns the status of a live resource with another health.</summary>
    public abstract object StatusOf(KubeObject live, Health health, DateTimeOffset now);

    public override Task ReportAsync(Run run, Health health, CancellationToken cancellationToken) =>
        status.WriteAsync(run.Resource, live => StatusOf(live, health, status.Now), cancellationToken);

    public override object? StatusWithoutParent(KubeObject live, ObservedState observed, DateTimeOffset now) =>
        MissingParent.HealthOfReadable(live, observed) is { } health ? StatusOf(live, health, now) : null;

    /// <summary>Reports a block in the status, and returns the failure of the change.</summary>
    protected async Task<Outcome.Failed> StallAsync(Run run, BlockReason block, CancellationToken cancellationToken)
    {
        await ReportAsync(run, new Health.Stalled(block.Code, block.Explanation), cancellationToken);
        return new Outcome.Failed(block);
    }
}
