namespace GitOpsKafka.Queries.Audit;

/// <summary>Selects a part of the audit log. Immutable.</summary>
/// <param name="Commit">A prefix of a commit SHA.</param>
public sealed record AuditLogFilter(DateTimeOffset? Since, ResourceKey? Resource, string? Commit)
{
    /// <summary>The namespace of the resources, or null for all namespaces.</summary>
    public string? Namespace { get; init; }

    /// <summary>A part of the author of a commit or of a field manager, in any case; null for everyone.</summary>
    public string? Author { get; init; }

    /// <summary>A part of the path of a changed field, in any case; null for all changes.</summary>
    public string? Field { get; init; }

    public bool Matches(ChangeSummary change) =>
        MatchesResource(change.History.Resource)
        && MatchesAuthor(change.Cause)
        && (MatchesField(change.Deltas) || SetsField(change.History.Requested?.Data))
        && MatchesCommit(change.Cause is { IsHandApplied: false, IsCommitUnknown: false } cause ? cause.Commit : null);

    public bool Matches(AuditLogEntry entry) =>
        MatchesResource(entry.Envelope.Subject)
        && MatchesAuthor((entry.Envelope.Data as PlatformEvent.ChangeRequested)?.Cause)
        && (
            MatchesField((entry.Envelope.Data as PlatformEvent.ChangeRequested)?.Deltas ?? [])
            || SetsField(entry.Envelope.Data)
        )
        && MatchesCommit(EventText.CommitOf(entry.Envelope.Data));

    /// <summary>A rejection has changed no field, so it never matches <see cref="Field"/>.</summary>
    public bool Matches(RejectionSummary rejection) =>
        MatchesResource(rejection.Resource)
        && (Author is null || rejection.Author.Contains(Author, StringComparison.OrdinalIgnoreCase))
        && Field is null
        && MatchesCommit(rejection.Commit);

    private bool MatchesResource(ResourceKey key) =>
        (Resource is null || Resource == key) && (Namespace is null || Namespace == key.Namespace);

    /// <summary>Drift and manual changes also name the active commit, whose author did not make them.</summary>
    private bool MatchesAuthor(CauseData? cause)
    {
        if (Author is null)
            return true;

        IEnumerable<string?> authors = cause switch
        {
            null => [],
            { Kind: "commit", IsHandApplied: false } => cause.IsCausedByCommit
                ? [cause.Commit.Author, cause.Commit.Merged?.Author ?? ""]
                : [],
            _ => cause.Managers,
        };
        return authors.Any(author => author?.Contains(Author, StringComparison.OrdinalIgnoreCase) == true);
    }

    private bool MatchesField(ImmutableArray<FieldDelta> deltas) =>
        Field is null || deltas.Any(delta => delta?.Path?.Contains(Field, StringComparison.OrdinalIgnoreCase) == true);

    /// <summary>The creation of a resource has no changed fields, but its settings can change an existing topic.</summary>
    private bool SetsField(PlatformEvent? request) =>
        request is PlatformEvent.ChangeRequested { Operation: ChangeOperation.Create } creation
        && creation.Manifest.At("spec", "config") is { ValueKind: JsonValueKind.Object } config
        && config
            .EnumerateObject()
            .Any(setting => $"spec.config[{setting.Name}]".Contains(Field!, StringComparison.OrdinalIgnoreCase));

    private bool MatchesCommit(Commit? commit) => MatchesCommit(commit?.Sha) || MatchesCommit(commit?.Merged?.Sha);

    private bool MatchesCommit(string? sha) =>
        Commit is null || sha?.StartsWith(Commit, StringComparison.OrdinalIgnoreCase) == true;
}
