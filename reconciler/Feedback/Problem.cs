namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>One reason why the live state does not match the repository. Immutable.</summary>
/// <param name="Resource">The affected resource, or the source if the problem concerns the repository.</param>
/// <param name="Reason">A rule id, the reason of a condition or an automatic feature. Empty for drift.</param>
/// <param name="Message">May contain users' text.</param>
internal sealed record Problem(ProblemType Type, ResourceKey Resource, string Reason, string Message)
{
    /// <summary>The maximum number of fields that the message of drift lists.</summary>
    private const int MaxListedFields = 5;

    public static Problem Of(ProblemType type, ResourceKey resource, BlockReason reason) =>
        new(type, resource, reason.Code, reason.Explanation);

    public static Problem Of(ResourceKey source, DesiredSourceException readError) =>
        new(ProblemType.Failed, source, readError.Reason, readError.Message);

    /// <summary>Returns one problem for each error of a rejected revision.</summary>
    public static IEnumerable<Problem> Of(Revision rejected) =>
        rejected.Errors.Select(error => new Problem(
            ProblemType.Rejected,
            rejected.Commit.Source,
            error.RuleId,
            $"{error.File}{(error.Line > 0 ? $":{error.Line}" : "")}: "
                + $"{(error.Path is null ? "" : $"{error.Path}: ")}{error.Message}"
        ));

    /// <summary>Describes drift by the names of the fields. Their values may be secrets.</summary>
    public static Problem Of(Change change, Cause.FromDrift drift)
    {
        var fields = string.Join(", ", change.Deltas.Take(MaxListedFields).Select(delta => delta.Path));
        if (change.Deltas.Length > MaxListedFields)
            fields += $" and {change.Deltas.Length - MaxListedFields} more";
        var managers = drift.Managers.IsEmpty ? "an unknown client" : string.Join(", ", drift.Managers);
        var action = change.Blocked is { } block ? $"not reverted ({block.Code})" : "reverting it";
        var message = $"{managers} changed {(fields.Length > 0 ? fields : "the resource")}; {action}";
        return new Problem(ProblemType.Drift, change.Key, "", message);
    }

    /// <summary>Returns one line. The reason comes first, so that it survives truncation.</summary>
    /// <param name="ruleIds">The rules that deny the change of the resource.</param>
    public string Describe(params IEnumerable<string> ruleIds) =>
        Type switch
        {
            ProblemType.Rejected => $"Rejected [{Reason}] {Message}",
            ProblemType.Drift => $"Drift {Resource}: {Message}",
            _ => $"{Type} [{Reason}] {string.Concat(ruleIds.Select(id => $"[{id}] "))}{Resource}: {Message}",
        };
}

/// <summary>The types of problems, with the most serious first.</summary>
internal enum ProblemType
{
    Rejected,
    Failed,
    Blocked,
    Drift,

    /// <summary>A deletion that waits for the end of its delay.</summary>
    Scheduled,

    /// <summary>An action that a worker has requested without a commit, or its outcome.</summary>
    Automatic,

    /// <summary>The end of a problem that was notified.</summary>
    Recovered,
}
