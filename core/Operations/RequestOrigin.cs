namespace GitOpsKafka.Core.Operations;

/// <summary>Who has made a request. The members have the meaning of those of <see cref="KafkaOperationSpec"/>.</summary>
public sealed record RequestOrigin(string Cause, string? Commit, string? RequestedBy)
{
    public DateTimeOffset? RequestedAt { get; init; }

    public AutomationFeature? Feature { get; init; }

    public static RequestOrigin Automatic(string reason) => new("automatic", Commit: null, reason);

    /// <summary>Returns the origin of a request that a change applies.</summary>
    public static RequestOrigin Of(CauseData cause) =>
        cause.IsCausedByCommit
            ? new(cause.Kind, cause.Commit.Sha, cause.Commit.DescribeAuthors())
            : new(cause.Kind, Commit: null, cause.Reason ?? string.Join(", ", cause.Managers));

    /// <summary>Returns the origin that the live resource shows.</summary>
    public static RequestOrigin Of(OperationRequest request, KubeObject live, ObservedState observed)
    {
        if (request.AutomaticReason is { } reason)
            return Automatic(reason);
        var holder = request.Holder ?? live;
        return request.Path is null && !UnmanagedResources.IsUnmanaged(live)
            ? new("commit", request.Type.FindCommit(live, observed), RequestedBy: null)
            : new("kubectl", Commit: null, string.Join(", ", FieldOwners.ManagersOf(holder, request.Path ?? "spec")))
            {
                RequestedAt = request.Path is null ? null : FieldOwners.LastWriteTime(holder, request.Path),
            };
    }
}
