using System.Collections.Immutable;
using System.Text.Json.Serialization;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Platform.Events;

/// <summary>The serialized form of a <see cref="Planning.Cause"/>. Immutable.</summary>
/// <param name="Kind"><c>commit</c>, <c>kubectl</c> or <c>drift</c>.</param>
/// <param name="Commit">The active commit. For the kind <c>commit</c>, it is the cause itself.</param>
/// <param name="Managers">
/// For drift, the field managers that own the differing fields. For kubectl, those that own the spec or the annotation
/// that requests the change.
/// </param>
public sealed record CauseData(string Kind, Commit Commit, ImmutableArray<string> Managers)
{
    /// <summary>Whether the resource is not managed by Git. The live resource is then the desired state.</summary>
    public bool IsHandApplied { get; init; }

    /// <summary>Whether another source owned the resource and has released it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsLetGo { get; init; }

    /// <summary>The cause as text for messages, such as <c>from commit 1d6133b5</c>.</summary>
    [JsonIgnore]
    public string Origin => IsHandApplied || Kind == "kubectl" ? "from kubectl" : $"from commit {Commit.ShortSha}";

    public static CauseData Of(Change change) =>
        Of(change.Cause) with
        {
            IsHandApplied = change.Desired?.IsUnmanaged ?? change.Cause is Cause.FromKubectl,
            IsLetGo = change.Desired?.IsReleased ?? false,
        };

    public static CauseData Of(Cause cause) =>
        cause switch
        {
            Cause.FromCommit commit => new CauseData("commit", commit.Commit, []),
            Cause.FromKubectl kubectl => new CauseData("kubectl", kubectl.Commit, kubectl.Managers),
            Cause.FromDrift drift => new CauseData("drift", drift.Commit, drift.Managers),
            _ => throw new System.Diagnostics.UnreachableException(),
        };
}
