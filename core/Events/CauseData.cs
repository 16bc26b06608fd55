using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.Events;

/// <summary>The serialized form of a <see cref="Planning.Cause"/>. Immutable.</summary>
/// <param name="Kind"><c>commit</c>, <c>kubectl</c>, <c>drift</c> or <c>automatic</c>.</param>
/// <param name="Commit">
/// For the kind <c>commit</c>, the commit that last changed the resource. Otherwise the active commit. The sequence
/// number is always that of the active commit.
/// </param>
/// <param name="Managers">
/// For drift, the field managers that own the differing fields. For kubectl, those that own the spec or the annotation
/// that requests the change.
/// </param>
public sealed record CauseData(string Kind, Commit Commit, ImmutableArray<string> Managers)
{
    /// <summary>Whether the resource is not managed by Git. The live resource is then the desired state.</summary>
    public bool IsHandApplied { get; init; }

    /// <summary>For the kind <c>automatic</c>, why a worker has requested the change.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Reason { get; init; }

    /// <summary>Whether another source owned the resource and has released it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsLetGo { get; init; }

    /// <summary>
    /// The SHA of the commit that was active when the change was first planned. Absent if it is the same commit.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ActiveSha { get; init; }

    /// <summary>
    /// For a resource that is created again after drift, the SHA of the commit that last changed its manifest.
    /// Absent if that commit is unknown.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? LastChangeSha { get; init; }

    /// <summary>
    /// Whether the reconciler could not determine which commit caused the change. The commit is then only the active
    /// commit, without its author and its message.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsCommitUnknown { get; init; }

    /// <summary>The commit for which the change was planned. Only its source, SHA and sequence are valid.</summary>
    [JsonIgnore]
    public Commit ActiveCommit => ActiveSha is null ? Commit : Commit with { Sha = ActiveSha };

    /// <summary>Whether <see cref="Commit"/> caused the change, instead of only being active at that time.</summary>
    [JsonIgnore]
    public bool IsCausedByCommit => Kind == "commit" && !IsHandApplied && !IsCommitUnknown;

    /// <summary>The cause as text for messages, such as <c>from commit 1d6133b5</c>.</summary>
    [JsonIgnore]
    public string Origin =>
        Reason is not null ? "from an automatic request"
        : IsHandApplied || Kind == "kubectl" ? "from kubectl"
        : IsCommitUnknown ? "from an earlier commit"
        : $"from commit {Commit.ShortSha}";

    public static CauseData Of(Change change) =>
        Of(change.Cause) with
        {
            IsHandApplied = change.Desired?.IsUnmanaged ?? change.Cause is Cause.FromKubectl,
            IsLetGo = change.Desired?.IsReleased ?? false,
        };

    public static CauseData Of(Cause cause) =>
        cause switch
        {
            Cause.FromCommit { ChangedIn: { } changedIn, Commit: var active } => new CauseData(
                "commit",
                changedIn with
                {
                    Sequence = active.Sequence,
                },
                []
            )
            {
                ActiveSha = changedIn.Sha == active.Sha ? null : active.Sha,
            },
            Cause.FromCommit unknown => new CauseData("commit", unknown.Commit.WithOnlySha(unknown.Commit.Sha), [])
            {
                IsCommitUnknown = true,
            },
            Cause.FromKubectl { Reason: not null } request => new CauseData(
                "automatic",
                request.Commit,
                request.Managers
            )
            {
                Reason = request.Reason,
            },
            Cause.FromKubectl kubectl => new CauseData("kubectl", kubectl.Commit, kubectl.Managers),
            Cause.FromDrift drift => new CauseData("drift", drift.Commit, drift.Managers)
            {
                LastChangeSha = drift.LastChangeSha,
            },
        };
}
