namespace GitOpsKafka.Core.Observation;

/// <summary>The subjects of an external registry that were queried. Immutable.</summary>
/// <param name="Subjects">The subjects by name. The state of a subject that is not listed is unknown.</param>
public sealed record SubjectListing(ImmutableDictionary<string, SubjectView> Subjects)
{
    public static SubjectListing Empty { get; } =
        new(ImmutableDictionary.Create<string, SubjectView>(StringComparer.Ordinal));

    /// <summary>The state of the recorded schema IDs; null if they were not checked.</summary>
    public SchemaIdCheck? Ids { get; init; }

    public SubjectListing With(string subject, SubjectView view) =>
        this with
        {
            Subjects = Subjects.SetItem(subject, view),
        };
}

/// <summary>One subject of a registry, and the registration of one schema in it. Immutable.</summary>
/// <param name="LookupHash">Identifies the schema that was looked up.</param>
/// <param name="Versions">
/// The versions that are not deleted, in ascending order. Empty if the subject is missing.
/// </param>
public sealed record SubjectView(string LookupHash, ImmutableArray<int> Versions, SchemaRegistration Registration)
{
    /// <summary>The subject's own compatibility level. It is queried only for a Schema that sets one.</summary>
    public SchemaCompatibility? Level { get; init; }

    /// <summary>Whether the subject has no level of its own, although the registry reports NONE for it.</summary>
    public bool IsMissingLevelReportedAsNone { get; init; }

    /// <summary>The rejection of the query, or null. If it is set, the state of the subject is unknown.</summary>
    public BlockReason? Failure { get; init; }

    /// <summary>The latest version, or 0 if the subject does not exist.</summary>
    public int LatestVersion => Versions.IsEmpty ? 0 : Versions[^1];
}
