using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Core.Kinds.Clusters.Requests;

/// <summary>The next action that an automatic feature has found. Immutable.</summary>
/// <param name="Request">One of the types of <see cref="ClusterRequest"/>.</param>
/// <param name="Parameters">The parameters of that type.</param>
/// <param name="Action">An imperative phrase, such as <c>replace orders-brokers-1</c>.</param>
/// <param name="Reason">A phrase that follows "because".</param>
public sealed record Advice(OperationType Request, object Parameters, string Action, string Reason, AutomationMode Mode)
{
    public string Target => $"{Parameters}";

    /// <summary>The configured delay that has not passed, as a phrase that follows "waiting for", or null.</summary>
    public string? Delay { get; init; }

    /// <summary>What makes the action unsafe or impossible, as a phrase that follows "waiting for", or null.</summary>
    public string? Obstacle { get; init; }

    public ActionState State =>
        this switch
        {
            { Delay: not null } => ActionState.Pending,
            { Obstacle: not null } => ActionState.Waiting,
            { Mode: AutomationMode.Recommend } => ActionState.Recommended,
            _ => ActionState.Requested,
        };

    public AutomaticAction ToAction(AutomationFeature feature, DateTimeOffset now) =>
        new()
        {
            Feature = feature,
            State = State,
            Action = Action,
            Reason = Reason,
            WaitingFor = Delay ?? Obstacle,
            Since = DateTimeOffset.FromUnixTimeSeconds(now.ToUnixTimeSeconds()),
        };

    /// <summary>
    /// Returns the write that creates the record of the action. Its name follows from the observed records, so it fails
    /// if another worker has requested the same action since that observation.
    /// </summary>
    /// <param name="now">The time in whole seconds.</param>
    /// <returns>Null if an unfinished record has the same target.</returns>
    public RecordUpdate? Open(AutomationFeature feature, DateTimeOffset now, KubeObject live, ObservedState observed)
    {
        var request = Request.RequestOfState(live, Target, Action) with { Parameters = Parameters };
        var origin = RequestOrigin.Automatic(Reason) with { Feature = feature, RequestedAt = now };
        return RecordPlanning.Open(request, request.FindRecordObject(observed), origin);
    }

    /// <summary>Returns the value of <see cref="Delay"/> for a delay in the spec.</summary>
    public static string? DescribeDelay(TimeSpan elapsed, string delay) =>
        elapsed < DurationText.Parse(delay) ? $"the delay of {delay} to pass" : null;
}
