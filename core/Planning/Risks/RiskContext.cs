namespace GitOpsKafka.Core.Planning.Risks;

/// <summary>What the rating of a change knows besides the changed resource. Immutable.</summary>
/// <param name="Revision">The revision that is planned; null for a single write, as in the webhook.</param>
internal sealed record RiskContext(ObservedState Observed, Revision? Revision)
{
    /// <summary>Whether live resources are read without their <see cref="ForeignFields"/>.</summary>
    public bool OmitsForeignFields { get; init; }

    /// <summary>The live resources if they were not observed, as in a rule; otherwise null.</summary>
    public IRelatedResources? Related { get; init; }

    /// <returns>Null if the resource does not exist or is unreadable.</returns>
    public Resource? FindLive(ResourceKey key)
    {
        if (Related is not null)
            return Related.Find(key);
        return Observed.Find(key) is { } live ? Read(live) : null;
    }

    /// <returns>Null if the resource is unreadable.</returns>
    public Resource? Read(KubeObject live) =>
        LiveRelatedResources.Read(OmitsForeignFields ? ForeignFields.RemoveFrom(live) : live);

    /// <summary>Returns the resource as it will be after the revision is applied, or null if it is unknown.</summary>
    public Resource? FindCommitted(ResourceKey key) =>
        Revision?.Resources.GetValueOrDefault(key)?.Value ?? FindLive(key);
}
